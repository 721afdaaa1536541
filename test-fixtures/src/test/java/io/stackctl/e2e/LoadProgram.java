package io.stackctl.e2e;

import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The native server and client in {@code src/main/c/load.c}, compiled on demand. */
final class LoadProgram {
    private static final Path SOURCE = Path.of("src/main/c/load.c").toAbsolutePath();
    private static final Path PROGRAM = Path.of("target/load").toAbsolutePath();

    /** The program's path in a container that has {@link #mount}. */
    static final String INSIDE = "/bin/load";

    private LoadProgram() {}

    static synchronized Path path() {
        try {
            if (!Files.exists(PROGRAM)
                    || Files.getLastModifiedTime(PROGRAM).compareTo(Files.getLastModifiedTime(SOURCE)) < 0) {
                var next =
                        PROGRAM.resolveSibling("load." + ProcessHandle.current().pid());
                var compiler = Commands.path("gcc", "gcc libc6-dev");
                Commands.require(
                        List.of(compiler, "-O2", "-static", "-pthread", "-o", next.toString(), SOURCE.toString()));
                Files.move(next, PROGRAM, StandardCopyOption.ATOMIC_MOVE);
            }
            return PROGRAM;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The mount that provides the program in any image. */
    static String mount() {
        return path() + ":" + INSIDE + ":ro";
    }
}
