package readis.report;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Finds the files that compilers and interpreters need, so that a [Sandbox] can allow reading them.
///
/// @param secrets real paths that must stay unreadable. No folder that contains one is part of the toolchain
record Toolchain(List<Path> secrets) {

    /// What toolchains look for below `$HOME`: rustup's compilers, and the packages of `pip install --user`.
    static final List<String> IN_HOME = List.of(".rustup", ".local/lib");

    private static final List<String> SYSTEM = List.of("/usr", "/usr/share", "/bin", "/sbin", "/lib", "/lib32", "/lib64",
            "/etc", "/proc", "/sys", "/nix/store", "/run/systemd/resolve");
    /// The parts of an installation that remain readable if its folder is also used for other things, as `~/.local` is.
    private static final List<String> PARTS = List.of("bin", "lib", "lib64", "libexec", "include");

    /// @param named files and folders that the instructor has named, such as those on the PATH
    List<Path> paths(List<String> named) {
        Stream<Path> installed = named.stream().map(File::new).filter(file -> file.isAbsolute() && file.exists()).distinct()
                .flatMap(file -> Stream.concat(Stream.of(file), programsIn(file)))
                .flatMap(file -> Stream.of(file.toPath(), real(file.toPath()))).flatMap(Toolchain::installation);
        return Stream.concat(SYSTEM.stream().map(Path::of), installed).distinct().map(Toolchain::real).distinct()
                .filter(path -> secrets.stream().noneMatch(secret -> secret.startsWith(path))).toList();
    }

    /// A program may be a link into another installation.
    private static Stream<File> programsIn(File folder) {
        return Stream.ofNullable(isForPrograms(folder.toPath()) ? folder.listFiles(File::isFile) : null).flatMap(Stream::of);
    }

    /// A folder of programs has their libraries beside it.
    private static Stream<Path> installation(Path path) {
        Path folder = path.toFile().isFile() ? path.getParent() : path;
        return !isForPrograms(folder) ? Stream.of(path)
                : Stream.concat(Stream.of(folder, folder.getParent()), PARTS.stream().map(folder::resolveSibling));
    }

    private static boolean isForPrograms(Path folder) {
        return folder.endsWith("bin") || folder.endsWith("shims");
    }

    /// Resolves the links in the part of `path` that exists.
    static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            Path absolute = path.toAbsolutePath();
            return real(absolute.getParent()).resolve(absolute.getFileName());
        }
    }
}
