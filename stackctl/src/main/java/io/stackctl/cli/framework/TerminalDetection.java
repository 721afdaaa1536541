package io.stackctl.cli.framework;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;

/** Determines whether a file descriptor of this process is a terminal. */
final class TerminalDetection {
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    private TerminalDetection() {}

    /**
     * Reads the descriptor's target from /proc where that exists, because the JVM's first call to a native function
     * such as isatty is slow.
     */
    static boolean isTerminal(int descriptor) {
        try {
            String target = Files.readSymbolicLink(DESCRIPTORS.resolve(Integer.toString(descriptor)))
                    .toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException closedOrNoProc) {
            return !Files.isDirectory(DESCRIPTORS) && isatty(descriptor);
        }
    }

    @SuppressWarnings("restricted") // The launcher enables native access.
    private static boolean isatty(int descriptor) {
        try {
            var linker = Linker.nativeLinker();
            var isatty = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("isatty"),
                    FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            return (int) isatty.invokeExact(descriptor) == 1;
        } catch (Throwable unsupported) {
            // Assume no terminal, because plain output works everywhere.
            return false;
        }
    }
}
