package readis.server.persistence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import readis.persistence.Disk;
import readis.persistence.aof.AppendOnlyLog;

/// The files of the AOF that the settings name, for the advice of a refused start. The manifest must have been read.
record AofFiles(Disk disk, AppendOnlyLog aof) {

    /// What to move so that no start finds this AOF. Servers with different values of `appendfilename` can share the folder,
    /// and then only this one's files may move.
    List<Path> movable() {
        Path path = aof.existingPath().orElse(folder());
        String own = prefix() + "(\\.\\d+\\.(base|incr)\\.(aof|rdb)|\\.manifest(\\..*order|(\\.lock)+)?)?";
        List<String> names = names();
        if (!path.equals(folder()) || names.stream().allMatch(name -> name.matches(own))) {
            return List.of(path);
        }
        return names.stream().filter(name -> name.matches(own) && !name.endsWith(".lock")).map(folder()::resolve).toList();
    }

    /// Its bases in the RDB format. There is at most one, unless a rewrite was interrupted.
    List<Path> rdbBases() {
        return numbered("base\\.rdb");
    }

    /// The files to which it appends commands.
    List<Path> increments() {
        return numbered("incr\\.aof");
    }

    private List<Path> numbered(String ending) {
        return names().stream().filter(name -> name.matches(prefix() + "\\.\\d+\\." + ending)).map(folder()::resolve)
                .toList();
    }

    /// `appendfilename`, as a regular expression.
    private String prefix() {
        return Pattern.quote(aof.manifestFile().getFileName().toString().replaceFirst("\\.manifest$", ""));
    }

    private Path folder() {
        return aof.manifestFile().getParent();
    }

    private List<String> names() {
        try {
            return disk.list(folder()).stream().sorted().toList();
        } catch (IOException unlisted) {
            return List.of();
        }
    }
}
