package io.stackctl.cli.commands.service;

import io.stackctl.cli.framework.Terminal;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What stdin is connected to. Reading input that the calling script also reads would end a {@code while read} loop early. */
enum InputSource {
    /** Closed, or {@code /dev/null}. */
    NONE,
    TERMINAL,
    /** Reading it would suspend this process. */
    BACKGROUND_TERMINAL,
    FILE,
    /** A file of which the caller has already read a part. */
    SHARED_FILE,
    PIPE,
    /** A pipe that is, or may be, the parent process's stdin too. */
    SHARED_PIPE;

    private static final Path STDIN = Path.of("/dev/stdin");

    /** Field indexes in {@code /proc/self/stat}, counted from after the process name. */
    private static final int PARENT_FIELD = 1;

    private static final int GROUP_FIELD = 2;
    private static final int FOREGROUND_GROUP_FIELD = 5;

    static InputSource of(Terminal terminal) {
        if (!(terminal.in() instanceof FileInputStream stdin)) {
            return PIPE;
        }
        if (terminal.inIsTerminal()) {
            return stat(GROUP_FIELD).equals(stat(FOREGROUND_GROUP_FIELD)) ? TERMINAL : BACKGROUND_TERMINAL;
        }
        // If stdin was closed, its descriptor now belongs to the first file that the JVM opened.
        if (isStdin(Path.of("/dev/null")) || isStdin(Path.of(System.getProperty("java.home"), "lib", "modules"))) {
            return NONE;
        }
        if (Files.isRegularFile(STDIN)) {
            return isAtStart(stdin) ? FILE : SHARED_FILE;
        }
        Optional<Path> parentInput = stat(PARENT_FIELD)
                .map(parent -> Path.of("/proc", parent, "fd", "0"))
                .filter(Files::exists);
        return parentInput.isEmpty() || isStdin(parentInput.get()) ? SHARED_PIPE : PIPE;
    }

    /** Whether this is a file or pipe with data that can be read now. */
    boolean hasPendingInput(Terminal terminal) {
        if (this == NONE || this == TERMINAL || this == BACKGROUND_TERMINAL) {
            return false;
        }
        try {
            return terminal.in().available() > 0;
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isStdin(Path file) {
        try {
            return Files.isSameFile(STDIN, file);
        } catch (IOException _) {
            return false;
        }
    }

    private static boolean isAtStart(FileInputStream file) {
        try {
            return file.getChannel().position() == 0;
        } catch (IOException _) {
            return true;
        }
    }

    /** Empty on a system without {@code /proc}. */
    private static Optional<String> stat(int field) {
        try {
            String line = Files.readString(Path.of("/proc/self/stat"));
            return Optional.of(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)[field]);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
