package readis.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// How a chapter quotes the table of "What can be lost": it copies whole rows, without the last column, which is the script.
final class LossQuotations {

    /// A table with this column is a quotation.
    private static final String LOSS_COLUMN = "| worst loss |";

    private final Page source;
    private final Set<String> quotableRows;

    LossQuotations(Page source) {
        this.source = source;
        quotableRows = lossRows(source).stream().map(LossQuotations::withoutLastCell).collect(Collectors.toSet());
    }

    List<String> misquotedRows(Page page) {
        if (page.path().equals(source.path())) {
            return List.of();
        }
        return lossRows(page).stream().filter(row -> !quotableRows.contains(row))
                .map(row -> "%s has no such row: %s".formatted(source.path().getFileName(), row)).toList();
    }

    /// The lines of the page's tables of losses, including their headers.
    private static List<String> lossRows(Page page) {
        List<String> rows = new ArrayList<>();
        boolean isInTable = false;
        for (String line : page.prose().values()) {
            isInTable = line.startsWith("|") && (isInTable || line.contains(LOSS_COLUMN));
            if (isInTable) {
                rows.add(QuotationRules.wording(line));
            }
        }
        return rows;
    }

    private static String withoutLastCell(String row) {
        return row.replaceFirst("[^|]*\\|$", "");
    }
}
