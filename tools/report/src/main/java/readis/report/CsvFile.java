package readis.report;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A CSV file in any of the encodings that spreadsheets save. It can be written again with some cells replaced.
final class CsvFile {

    private static final long MAX_BYTES = 16 << 20;
    private static final Pattern LINE = Pattern.compile("[^\r\n]*+(\r\n?|\n)?");

    private final byte[] bytes;
    /// All lines end in LF, because the parser miscounts them after a lone CR in a quoted cell.
    private final String text;

    private CsvFile(byte[] bytes) {
        this.bytes = bytes;
        text = SubmittedFiles.text(bytes);
    }

    /// @throws IOException with a message for the instructor
    static CsvFile read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            throw new IOException("there is no roster at %s. --roster takes a CSV file of up to 16 MB".formatted(file));
        }
        CsvFile csv = new CsvFile(Files.readAllBytes(file));
        if (csv.text.indexOf('\0') >= 0) {
            throw new IOException(file + " is not a text file. In the spreadsheet, save it as CSV");
        }
        return csv;
    }

    /// Excel writes Windows-1252 unless told otherwise, and Blackboard UTF-16.
    static Charset charset(byte[] bytes) {
        String start = new String(bytes, 0, Math.min(bytes.length, 2), StandardCharsets.ISO_8859_1);
        return switch (start) {
            case "\u00FF\u00FE" -> StandardCharsets.UTF_16LE;
            case "\u00FE\u00FF" -> StandardCharsets.UTF_16BE;
            default -> Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes)
                    ? StandardCharsets.UTF_8 : Charset.forName("windows-1252");
        };
    }

    /// The records; none if the file cannot be parsed with this separator.
    List<CsvRecord> records(char separator) {
        return records(text, separator);
    }

    /// The line in which a record starts whose quote is never closed. The parser takes the rest of the file for its cell.
    Optional<Long> unclosedQuote(char separator) {
        return records(text + "\n\0", separator).reversed().stream().limit(1)
                .filter(last -> !last.getField(0).equals("\0")).map(CsvRecord::getStartingLineNumber).findFirst();
    }

    private static List<CsvRecord> records(String text, char separator) {
        try (CsvReader<CsvRecord> reader = CsvReader.builder().fieldSeparator(separator).allowExtraFields(true)
                .allowMissingFields(true).allowExtraCharsAfterClosingQuote(true).ofCsvRecord(text)) {
            return reader.stream().toList();
        } catch (CsvParseException | IOException anotherSeparator) {
            return List.of();
        }
    }

    /// The file with a number in one column of some records. All other bytes stay as they are, which a CSV writer would
    /// not ensure for quotes, line ends and byte order marks.
    ///
    /// @param numbers by the line, counted from 1, in which the record starts
    byte[] with(char separator, int column, Map<Long, String> numbers) {
        // The file may really be in another code page, and Windows-1252 does not decode every byte.
        Charset lossless = charset(bytes).name().equals("windows-1252") ? StandardCharsets.ISO_8859_1 : charset(bytes);
        String text = new String(bytes, lossless);
        // A quote is special only in a cell that starts with one.
        Matcher cell = Pattern.compile("\"[^\"]*+\"?(?:[^\"%1$s\r\n]++|\"[^\"]*+\"?)*+|[^%1$s\r\n]*+".formatted(separator))
                .matcher(text);
        StringBuilder result = new StringBuilder();
        int copied = 0;
        Matcher line = LINE.matcher(text);
        for (long number = 1; line.find(); number++) {
            if (numbers.containsKey(number)) {
                int reached = 0;
                cell.find(line.start());
                for (; reached < column && text.startsWith(String.valueOf(separator), cell.end()); reached++) {
                    cell.find(cell.end() + 1);
                }
                result.append(text, copied, reached == column ? cell.start() : cell.end())
                        .repeat(separator, column - reached)
                        .append(numbers.get(number).replaceFirst(".*[" + separator + "].*", "\"$0\""));
                copied = cell.end();
            }
        }
        return result.append(text, copied, text.length()).toString().getBytes(lossless);
    }
}
