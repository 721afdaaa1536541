package io.stackctl.cli.binds;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One line of a {@code .gitignore} file.
 *
 * @param parts a glob for each path component; {@code **} matches any number of components
 */
record IgnorePattern(List<String> parts, boolean negated, boolean directoriesOnly) {
    private static final String ANY = "**";

    /** Returns empty for a blank line or a comment. */
    static Optional<IgnorePattern> parse(String line) {
        var text = line;
        while (text.endsWith(" ") && !text.endsWith("\\ ")) {
            text = text.substring(0, text.length() - 1);
        }
        boolean negated = text.startsWith("!");
        boolean directoriesOnly = text.endsWith("/") && text.length() > 1;
        text = text.substring(negated ? 1 : 0, text.length() - (directoriesOnly ? 1 : 0));
        if (text.isEmpty() || line.startsWith("#")) {
            return Optional.empty();
        }
        var anchored = text.startsWith("/") ? text.substring(1) : text.contains("/") ? text : ANY + "/" + text;
        var parts = new ArrayList<>(List.of(anchored.split("/", -1)));
        if (parts.getLast().equals(ANY)) {
            // A trailing ** matches the contents of a directory, but not the directory.
            parts.add("*");
        }
        return Optional.of(new IgnorePattern(List.copyOf(parts), negated, directoriesOnly));
    }

    /** {@code names} are the components of a path relative to the directory of the pattern's file. */
    boolean matches(List<String> names, boolean directory) {
        if (directoriesOnly && !directory) {
            return false;
        }
        // reached[n] means that the parts so far match the first n names. Unlike backtracking, this takes polynomial
        // time.
        var reached = new boolean[names.size() + 1];
        reached[0] = true;
        for (var part : parts) {
            var next = new boolean[reached.length];
            for (int n = 0; n < next.length; n++) {
                next[n] = part.equals(ANY)
                        ? reached[n] || (n > 0 && next[n - 1])
                        : n > 0 && reached[n - 1] && matchesGlob(part, names.get(n - 1));
            }
            reached = next;
        }
        return reached[names.size()];
    }

    private static boolean matchesGlob(String glob, String name) {
        int globIndex = 0;
        int nameIndex = 0;
        int afterStar = -1;
        int resume = 0;
        while (nameIndex < name.length()) {
            if (globIndex < glob.length() && glob.charAt(globIndex) == '*') {
                afterStar = ++globIndex;
                resume = nameIndex;
                continue;
            }
            int next = globIndex < glob.length() ? matchOne(glob, globIndex, name.charAt(nameIndex)) : -1;
            if (next >= 0) {
                globIndex = next;
                nameIndex++;
            } else if (afterStar >= 0) {
                globIndex = afterStar;
                nameIndex = ++resume;
            } else {
                return false;
            }
        }
        return glob.substring(globIndex).chars().allMatch(c -> c == '*');
    }

    /** Returns the position after the glob's item at {@code globIndex} if that item matches the character, or else -1. */
    private static int matchOne(String glob, int globIndex, char c) {
        return switch (glob.charAt(globIndex)) {
            case '?' -> globIndex + 1;
            case '\\' -> globIndex + 1 < glob.length() && glob.charAt(globIndex + 1) == c ? globIndex + 2 : -1;
            case '[' -> matchSet(glob, globIndex + 1, c);
            default -> glob.charAt(globIndex) == c ? globIndex + 1 : -1;
        };
    }

    private static int matchSet(String glob, int start, char c) {
        boolean negated = glob.startsWith("!", start) || glob.startsWith("^", start);
        int globIndex = negated ? start + 1 : start;
        int end = glob.indexOf(']', globIndex + 1);
        boolean found = false;
        while (globIndex < end) {
            boolean range = globIndex + 2 < end && glob.charAt(globIndex + 1) == '-';
            found |= c >= glob.charAt(globIndex) && c <= glob.charAt(range ? globIndex + 2 : globIndex);
            globIndex += range ? 3 : 1;
        }
        return end >= 0 && found != negated ? end + 1 : -1;
    }
}
