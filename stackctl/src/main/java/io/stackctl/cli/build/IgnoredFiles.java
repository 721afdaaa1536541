package io.stackctl.cli.build;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The paths that a {@code .dockerignore} file certainly keeps out of a build. In doubt, a path counts as included. */
final class IgnoredFiles {
    /** The patterns that mean the same to Docker and to Java's globs. */
    private static final Pattern SIMPLE = Pattern.compile("[^\\[\\]{}\\\\]+");

    private static final String ANY_DIRECTORY = "**/";

    private final List<PathMatcher> patterns = new ArrayList<>();

    private IgnoredFiles() {}

    static IgnoredFiles read(Path file) throws IOException {
        var ignored = new IgnoredFiles();
        if (Files.isRegularFile(file)) {
            ignored.addAll(Files.readAllLines(file).stream().map(String::strip).toList());
        }
        return ignored;
    }

    private void addAll(List<String> lines) {
        for (int index = 0; index < lines.size(); index++) {
            String pattern = normalize(lines.get(index));
            boolean hasException = lines.subList(index, lines.size()).stream()
                    .filter(line -> line.startsWith("!"))
                    .anyMatch(line ->
                            mayOverlap(pattern, normalize(line.substring(1).strip())));
            if (!hasException && !pattern.startsWith("#") && !pattern.startsWith("!")) {
                add(pattern);
            }
        }
    }

    private static String normalize(String pattern) {
        return pattern.replaceAll("^(\\.?/)+|/+$", "");
    }

    /** Two patterns are disjoint if their first components are different plain names. */
    private static boolean mayOverlap(String pattern, String exception) {
        String first = pattern.split("/", -1)[0];
        String other = exception.split("/", -1)[0];
        return first.equals(other) || !(first + other).matches("[\\w.-]+") || exception.contains("..");
    }

    private void add(String pattern) {
        if (!SIMPLE.matcher(pattern).matches()) {
            return;
        }
        patterns.add(FileSystems.getDefault().getPathMatcher("glob:" + pattern));
        if (pattern.startsWith(ANY_DIRECTORY)) {
            add(pattern.substring(ANY_DIRECTORY.length()));
        }
    }

    /** {@code path} is relative to the context. */
    boolean contains(String path) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(Path.of(path)));
    }
}
