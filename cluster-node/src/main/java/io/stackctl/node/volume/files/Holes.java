package io.stackctl.node.volume.files;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Finds the end of a hole, which Java's API cannot. Reading the holes of a large sparse file would take hours. */
@SuppressWarnings("restricted") // The daemon is started with native access.
final class Holes implements AutoCloseable {
    private static final int O_NONBLOCK = 04000;
    private static final int O_CLOEXEC = 02000000;
    private static final int SEEK_DATA = 3;
    private static final int ENXIO = 6;
    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.ofVoid(JAVA_INT));
    private static final MethodHandle LSEEK = function(
            "lseek",
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT),
            Linker.Option.captureCallState("errno"));

    private final Path file;
    private int descriptor = -1;

    Holes(Path file) {
        this.file = file;
    }

    private static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }

    /** The first position from this one on that may have data; {@link Long#MAX_VALUE} if there is none. */
    long nextData(long position) {
        try (var arena = Arena.ofConfined()) {
            if (descriptor < 0) {
                // Only a URI gives the bytes of a name that is not valid in the locale's encoding.
                String name =
                        URLDecoder.decode(file.toUri().getRawPath().replace("+", "%2B"), StandardCharsets.ISO_8859_1);
                descriptor = (int)
                        OPEN.invokeExact(arena.allocateFrom(name, StandardCharsets.ISO_8859_1), O_NONBLOCK | O_CLOEXEC);
            }
            var errno = arena.allocate(Linker.Option.captureStateLayout());
            long next = (long) LSEEK.invokeExact(errno, descriptor, position, SEEK_DATA);
            return next < 0 && errno.get(JAVA_INT, 0) == ENXIO ? Long.MAX_VALUE : Math.max(next, position);
        } catch (Throwable bug) {
            throw new IllegalStateException(bug);
        }
    }

    @Override
    public void close() {
        try {
            if (descriptor >= 0) {
                CLOSE.invokeExact(descriptor);
            }
        } catch (Throwable bug) {
            throw new IllegalStateException(bug);
        }
    }
}
