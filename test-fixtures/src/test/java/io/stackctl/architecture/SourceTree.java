package io.stackctl.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the project's source files. */
final class SourceTree {
    static final Path ROOT = root();

    private SourceTree() {}

    static List<Path> files(String extension) throws IOException {
        try (Stream<Path> all = Files.walk(ROOT)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> file.toString().endsWith("." + extension))
                    .filter(file -> Stream.of("target", ".git", "node_modules")
                            .noneMatch(directory ->
                                    ROOT.relativize(file).toString().contains(directory + "/")))
                    .sorted()
                    .toList();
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
