package io.stackctl.cli;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One command's entry in the file written by {@link CommandIndexWriter}. A run loads only the entry for its own command, out of
 * about a hundred.
 *
 * @param nameArgumentCount the number of leading arguments that name the command
 * @param type the command's class, if its constructor takes only the context; empty if {@link Commands} must create it
 * @param parts the command's options and positional parameters
 */
record CommandIndexEntry(int nameArgumentCount, Optional<String> type, List<Part> parts) {
    /**
     * An option or a positional parameter.
     *
     * @param kind one of the kinds defined in {@link CommandIndexWriter}
     * @param names the option's names
     * @param path the field or method that receives the value
     */
    record Part(String kind, List<String> names, String path) {
        /** Whether it takes more than one value. */
        boolean isList() {
            return switch (kind) {
                case CommandIndexWriter.FLAG,
                        CommandIndexWriter.TEXT,
                        CommandIndexWriter.ARGUMENT,
                        CommandIndexWriter.OPTIONAL_ARGUMENT -> false;
                default -> true;
            };
        }

        boolean isOption() {
            return switch (kind) {
                case CommandIndexWriter.FLAG, CommandIndexWriter.TEXT, CommandIndexWriter.LIST -> true;
                default -> false;
            };
        }
    }

    /**
     * Returns the entry for the command that the arguments name; empty if there is none or the command needs picocli.
     */
    static Optional<CommandIndexEntry> of(Path indexFile, String... arguments) {
        if (arguments.length == 0) {
            return Optional.empty();
        }
        try (var lines = Files.newBufferedReader(indexFile)) {
            for (var next = lines.readLine(); next != null; next = lines.readLine()) {
                // A cheap check skips most lines, which belong to other commands.
                int nameArgumentCount =
                        next.startsWith("\t") || !next.contains(arguments[0]) ? 0 : matchLength(next, arguments);
                if (nameArgumentCount > 0) {
                    return read(nameArgumentCount, lines);
                }
            }
            return Optional.empty();
        } catch (IOException missing) {
            // The file can be missing during a package upgrade.
            return Optional.empty();
        }
    }

    /** Returns how many leading arguments match one of the names, or 0 if no name matches. */
    private static int matchLength(String names, String... arguments) {
        for (var name : names.split("\t", -1)) {
            var fields = name.split(" ", -1);
            int matched = 0;
            while (matched < fields.length
                    && matched < arguments.length
                    && fields[matched].equals(arguments[matched])) {
                matched++;
            }
            if (matched == fields.length) {
                return matched;
            }
        }
        return 0;
    }

    private static Optional<CommandIndexEntry> read(int nameArgumentCount, BufferedReader lines) throws IOException {
        Optional<String> type = Optional.empty();
        List<Part> parts = new ArrayList<>();
        for (var next = lines.readLine(); next != null && next.startsWith("\t"); next = lines.readLine()) {
            var columns = next.split("\t", -1);
            switch (columns[1]) {
                case CommandIndexWriter.NEEDS_PICOCLI -> {
                    return Optional.empty();
                }
                case CommandIndexWriter.TYPE -> type = Optional.of(columns[3]);
                default -> parts.add(new Part(columns[1], List.of(columns[2].split(" ")), columns[3]));
            }
        }
        return Optional.of(new CommandIndexEntry(nameArgumentCount, type, parts));
    }
}
