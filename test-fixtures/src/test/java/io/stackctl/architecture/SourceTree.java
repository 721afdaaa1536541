package io.stackctl.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds the project's source files. */
final class SourceTree {
    static final Path ROOT = root();

    private SourceTree() {}

    static List<Path> files(String extension) throws IOException {
        var found = new ArrayList<Path>();
        collect(ROOT, "." + extension, found);
        found.sort(null);
        return found;
    }

    /** Does not enter build output, where a run as root leaves directories that others cannot read. */
    private static void collect(Path directory, String suffix, List<Path> found) throws IOException {
        try (var children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)
                        && Stream.of("target", ".git", "node_modules").noneMatch(child::endsWith)) {
                    collect(child, suffix, found);
                } else if (Files.isRegularFile(child) && child.toString().endsWith(suffix)) {
                    found.add(child);
                }
            }
        }
    }

    private static Path root() {
        var directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("schemas/wire/pom.xml"))) {
            directory = directory.getParent();
            if (directory == null) {
                throw new IllegalStateException("run this inside the source tree");
            }
        }
        return directory;
    }
}
