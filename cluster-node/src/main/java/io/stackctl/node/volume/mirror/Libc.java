package io.stackctl.node.volume.mirror;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Calls the C library's file functions, for one thread. Java's API lacks holes, reflinks, special files and most
 * extended attributes. Strings hold one byte in each character, so that any file name is preserved.
 */
@SuppressWarnings("restricted") // The daemon is started with native access.
final class Libc implements AutoCloseable {
    static final int ENOENT = 2;
    static final int ENXIO = 6;
    static final int ENODATA = 61;
    static final int ENOTSUP = 95;
    static final int BUFFER_BYTES = 128 << 10;

    private static final int EINTR = 4;
    private static final int MAX_ARGUMENTS = 6;
    private static final int STRING_BYTES = 8 << 10;
    private static final Charset FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    /** On 64-bit Linux, integers and pointers are passed in registers, so one signature fits all the functions. */
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"));

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
    private final List<Buffer> strings = List.of(allocate(STRING_BYTES), allocate(STRING_BYTES));
    private int lastString;

    /** For the argument or result of one call. */
    final Buffer buffer = allocate(BUFFER_BYTES);

    @SuppressWarnings("ImmutableEnumChecker") // The segment is only an address.
    enum Function {
        CHMOD,
        CLOSE,
        FALLOCATE,
        FCHOWNAT,
        FSTATFS,
        FTRUNCATE,
        GETXATTR,
        IOCTL,
        LINKAT,
        LISTXATTR,
        LSEEK,
        MEMCMP,
        MKDIRAT,
        OPENAT,
        PREAD,
        PWRITE,
        READLINKAT,
        REMOVEXATTR,
        SETXATTR,
        STRERROR,
        SYMLINKAT,
        SYNC_FILE_RANGE,
        SYSCALL,
        UNLINKAT,
        UTIMENSAT;

        private final MemorySegment address =
                Linker.nativeLinker().defaultLookup().findOrThrow(name().toLowerCase(Locale.ROOT));
    }

    /** System calls for which older C libraries export no function. */
    enum SystemCall {
        GETDENTS64(217, 61),
        MKNODAT(259, 33),
        STATX(332, 291);

        final int number;

        SystemCall(int amd64, int generic) {
            number = switch (System.getProperty("os.arch", "")) {
                case "amd64" -> amd64;
                case "aarch64", "riscv64" -> generic;
                default -> -1;
            };
        }
    }

    record Buffer(long address, ByteBuffer bytes) {
        String string(int offset, int length) {
            var text = new byte[length];
            bytes.get(offset, text);
            return new String(text, StandardCharsets.ISO_8859_1);
        }
    }

    Buffer allocate(int size) {
        MemorySegment memory = arena.allocate(size, Long.BYTES);
        return new Buffer(memory.address(), memory.asByteBuffer().order(ByteOrder.nativeOrder()));
    }

    /** The address of a C string. Only the last two strings are valid. */
    long string(String text) {
        lastString ^= 1;
        Buffer target = strings.get(lastString);
        target.bytes().put(0, text.getBytes(StandardCharsets.ISO_8859_1)).put(text.length(), (byte) 0);
        return target.address();
    }

    static String encode(Path path) {
        return new String(path.toString().getBytes(FILE_NAMES), StandardCharsets.ISO_8859_1);
    }

    static String decode(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), FILE_NAMES);
    }

    /** Returns the result, or the negated error number. */
    long attempt(Function function, long... arguments) {
        while (true) {
            long register = invoke(function, arguments);
            long result = function == Function.LSEEK ? register : (int) register;
            if (result >= 0) {
                return result;
            }
            int number = errno.get(ValueLayout.JAVA_INT, 0);
            if (number != EINTR || function == Function.CLOSE) {
                return -number;
            }
        }
    }

    long call(Function function, long... arguments) throws IOException {
        return require(attempt(function, arguments));
    }

    long require(long result) throws IOException {
        if (result < 0) {
            throw new IOException(MemorySegment.ofAddress(invoke(Function.STRERROR, -result))
                    .reinterpret(STRING_BYTES)
                    .getString(0));
        }
        return result;
    }

    /** Java's own comparison is several times slower until the optimizing compiler has taken it. */
    boolean equal(Buffer first, Buffer second, long offset, long length) {
        return (int) invoke(Function.MEMCMP, first.address() + offset, second.address() + offset, length) == 0;
    }

    private long invoke(Function function, long... arguments) {
        long[] all = Arrays.copyOf(arguments, MAX_ARGUMENTS);
        try {
            return (long) CALL.invokeExact(function.address, errno, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable bug) {
            throw new IllegalStateException(bug);
        }
    }

    @Override
    public void close() {
        arena.close();
    }
}
