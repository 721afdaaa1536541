package io.stackctl.node.io;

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
import org.jspecify.annotations.Nullable;

/**
 * Calls the C library, for one thread. Java's API lacks holes, reflinks, special files, most extended attributes,
 * namespaces and netlink. Strings hold one byte in each character, so that any file name is preserved.
 */
@SuppressWarnings("restricted") // The daemon is started with native access.
public final class Libc implements AutoCloseable {
    public static final int AT_FDCWD = -100;
    public static final int O_CLOEXEC = 02000000;
    public static final int O_PATH = 010000000;
    public static final int O_NOFOLLOW =
            System.getProperty("os.arch", "").matches("aarch64|arm.*|ppc.*") ? 0100000 : 0400000;
    public static final int ENOENT = 2;
    public static final int ENXIO = 6;
    public static final int EAGAIN = 11;
    public static final int ENODATA = 61;
    public static final int ENOTSUP = 95;
    public static final int BUFFER_BYTES = 128 << 10;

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
    private @Nullable Buffer buffer;

    @SuppressWarnings("ImmutableEnumChecker") // The segment is only an address.
    public enum Function {
        BIND,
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
        MOUNT,
        OPENAT,
        PREAD,
        PWRITE,
        READ,
        READLINKAT,
        REMOVEXATTR,
        SETNS,
        SETXATTR,
        SOCKET,
        STATVFS,
        STRERROR,
        SYMLINKAT,
        SYNC_FILE_RANGE,
        SYSCALL,
        UMOUNT2,
        UNLINKAT,
        UTIMENSAT,
        WRITE;

        private final MemorySegment address =
                Linker.nativeLinker().defaultLookup().findOrThrow(name().toLowerCase(Locale.ROOT));
    }

    /** System calls for which older C libraries export no function. */
    public enum SystemCall {
        GETDENTS64(217, 61),
        MKNODAT(259, 33),
        RENAMEAT2(316, 276),
        STATX(332, 291);

        public final int number;

        SystemCall(int amd64, int generic) {
            number = switch (System.getProperty("os.arch", "")) {
                case "amd64" -> amd64;
                case "aarch64", "riscv64" -> generic;
                default -> -1;
            };
        }
    }

    public record Buffer(long address, ByteBuffer bytes) {
        public String string(int offset, int length) {
            var text = new byte[length];
            bytes.get(offset, text);
            return new String(text, StandardCharsets.ISO_8859_1);
        }
    }

    /** For the argument or result of one call. It is allocated on first use, because many callers need none. */
    public Buffer buffer() {
        if (buffer == null) {
            buffer = allocate(BUFFER_BYTES);
        }
        return buffer;
    }

    public Buffer allocate(int size) {
        MemorySegment memory = arena.allocate(size, Long.BYTES);
        return new Buffer(memory.address(), memory.asByteBuffer().order(ByteOrder.nativeOrder()));
    }

    /** The address of a C string. Only the last two strings are valid. */
    public long string(String text) {
        lastString ^= 1;
        Buffer target = strings.get(lastString);
        target.bytes().put(0, text.getBytes(StandardCharsets.ISO_8859_1)).put(text.length(), (byte) 0);
        return target.address();
    }

    /** The address of an ASCII C string that stays valid until this is closed. */
    public long constant(String text) {
        return arena.allocateFrom(text).address();
    }

    /** The address of a path as a C string, which counts as a {@link #string}. */
    public long path(Path path) {
        return string(encode(path));
    }

    public static String encode(Path path) {
        return new String(path.toString().getBytes(FILE_NAMES), StandardCharsets.ISO_8859_1);
    }

    public static String decode(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), FILE_NAMES);
    }

    /** Returns the result, or the negated error number. */
    public long attempt(Function function, long... arguments) {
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

    public long call(Function function, long... arguments) throws IOException {
        return require(attempt(function, arguments));
    }

    public long require(long result) throws IOException {
        if (result < 0) {
            throw new IOException(MemorySegment.ofAddress(invoke(Function.STRERROR, -result))
                    .reinterpret(STRING_BYTES)
                    .getString(0));
        }
        return result;
    }

    /** Java's own comparison is several times slower until the optimizing compiler has taken it. */
    public boolean equal(Buffer first, Buffer second, long offset, long length) {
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
