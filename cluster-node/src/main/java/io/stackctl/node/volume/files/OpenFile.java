package io.stackctl.node.volume.files;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import io.stackctl.node.io.Libc.SystemCall;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A file descriptor. Entries are opened relative to their directory and no link is followed, so a container cannot redirect a copy. */
public record OpenFile(Libc libc, long descriptor) implements AutoCloseable {
    public static final int AT_EMPTY_PATH = 0x1000;

    private static final int AT_SYMLINK_NOFOLLOW = 0x100;
    private static final int AT_REMOVEDIR = 0x200;
    private static final int STATX_BASIC_STATS = 0x7ff;
    private static final int STATX_BTIME = 0x800;
    private static final int O_RDWR = 02;
    private static final int O_CREAT = 0100;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final int DIRENT_LENGTH = 16;
    private static final int DIRENT_NAME = 19;

    public interface NameVisitor {
        void visit(String name) throws IOException, InterruptedException;
    }

    /** Opens a directory, or a symbolic link to one. */
    public static OpenFile root(Libc libc, Path directory) throws IOException {
        return open(libc, directory, Libc.encode(directory) + "/.", 0);
    }

    /** Only for a regular file in a tree that nothing writes to. */
    static OpenFile of(Libc libc, Path file) throws IOException {
        // Only a URI gives the bytes of a name that is not valid in the locale's encoding.
        String name = URLDecoder.decode(file.toUri().getRawPath().replace("+", "%2B"), StandardCharsets.ISO_8859_1);
        return open(libc, file, name, Libc.O_NOFOLLOW);
    }

    private static OpenFile open(Libc libc, Path path, String encoded, int flags) throws IOException {
        try {
            return open(libc, Libc.AT_FDCWD, encoded, flags);
        } catch (IOException failure) {
            throw new IOException("cannot open " + path + ": " + failure.getMessage(), failure);
        }
    }

    private static OpenFile open(Libc libc, long directory, String name, int flags) throws IOException {
        return new OpenFile(
                libc, libc.call(Function.OPENAT, directory, libc.string(name), flags | Libc.O_CLOEXEC, 0600));
    }

    /** Holds on to an entry without opening it for I/O, which could block or affect a device. Empty if it is gone. */
    public Optional<OpenFile> pin(String name) throws IOException {
        long result = libc.attempt(
                Function.OPENAT, descriptor, libc.string(name), Libc.O_PATH | Libc.O_NOFOLLOW | Libc.O_CLOEXEC);
        return result == -Libc.ENOENT ? Optional.empty() : Optional.of(new OpenFile(libc, libc.require(result)));
    }

    /** Opens a pinned file or directory for reading. */
    public OpenFile reopen() throws IOException {
        return open(libc, Libc.AT_FDCWD, path(), 0);
    }

    /** Only for the mirror's own directories, whose entries cannot change type meanwhile. */
    public OpenFile subdirectory(String name) throws IOException {
        return open(libc, descriptor, name, Libc.O_NOFOLLOW);
    }

    /** Only for the regular files of a copy. */
    public OpenFile openForReading(String name) throws IOException {
        return open(libc, descriptor, name, Libc.O_NOFOLLOW);
    }

    /** With fs.protected_regular, even root may not use O_CREAT on another user's file in a sticky directory. */
    public OpenFile openOrCreate(String name) throws IOException {
        return open(
                libc, descriptor, name, O_RDWR | Libc.O_NOFOLLOW | (status(name).isEmpty() ? O_CREAT : 0));
    }

    /** Reads into the shared buffer, at most up to {@code end}. The result is empty at the end of the file. */
    public ByteBuffer read(long position, long end) throws IOException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        CopyPacer.beforeRead();
        long wanted = Math.min(end - position, Libc.BUFFER_BYTES);
        long length = libc.call(Function.PREAD, descriptor, libc.buffer().address(), wanted, position);
        return libc.buffer().bytes().slice(0, (int) length);
    }

    public long nextData(long position, long size) {
        return seek(position, SEEK_DATA, size);
    }

    public long nextHole(long position, long size) {
        return seek(position, SEEK_HOLE, size);
    }

    private long seek(long position, int kind, long size) {
        long result = libc.attempt(Function.LSEEK, descriptor, position, kind);
        if (result >= position) {
            return Math.min(result, size);
        }
        // Any other error means that the file system does not report holes.
        return result == -Libc.ENXIO || kind == SEEK_HOLE ? size : position;
    }

    /** A path that resolves to this very file, even if it is a symbolic link. */
    public String path() {
        return "/proc/self/fd/" + descriptor;
    }

    public FileStatus status() throws IOException {
        return status("").orElseThrow(() -> new IOException("it was deleted"));
    }

    public Optional<FileStatus> status(String name) throws IOException {
        long result = libc.attempt(
                Function.SYSCALL,
                SystemCall.STATX.number,
                descriptor,
                libc.string(name),
                AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH,
                STATX_BASIC_STATS | STATX_BTIME,
                libc.buffer().address());
        if (result == -Libc.ENOENT) {
            return Optional.empty();
        }
        libc.require(result);
        return Optional.of(FileStatus.read(libc.buffer().bytes()));
    }

    /** The magic number of the file system's type. */
    public long fileSystemType() throws IOException {
        libc.call(Function.FSTATFS, descriptor, libc.buffer().address());
        return libc.buffer().bytes().getLong(0);
    }

    /** With an empty name, reads this pinned link. */
    public String linkTarget(String name) throws IOException {
        return libc.buffer().string(0, (int) libc.call(
                Function.READLINKAT,
                descriptor,
                libc.string(name),
                libc.buffer().address(),
                Libc.BUFFER_BYTES));
    }

    public void createDirectory(String name) throws IOException {
        libc.call(Function.MKDIRAT, descriptor, libc.string(name), 0700);
    }

    public void createHardLink(String name, OpenFile directory, String existing) throws IOException {
        libc.call(Function.LINKAT, directory.descriptor, libc.string(existing), descriptor, libc.string(name), 0);
    }

    public void delete(String name, FileStatus status) throws IOException {
        libc.call(Function.UNLINKAT, descriptor, libc.string(name), status.isDirectory() ? AT_REMOVEDIR : 0);
    }

    /** Lists this directory in bounded memory. It can be listed only once. */
    public void forEachName(NameVisitor visitor) throws IOException, InterruptedException {
        for (List<String> names = nextNames(); !names.isEmpty(); names = nextNames()) {
            for (String name : names) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (!name.equals(".") && !name.equals("..")) {
                    visitor.visit(name);
                }
            }
        }
    }

    private List<String> nextNames() throws IOException {
        long result = libc.attempt(
                Function.SYSCALL,
                SystemCall.GETDENTS64.number,
                descriptor,
                libc.buffer().address(),
                Libc.BUFFER_BYTES);
        if (result == -Libc.ENOENT) {
            return List.of();
        }
        String entries = libc.buffer().string(0, (int) libc.require(result));
        var names = new ArrayList<String>();
        for (int entry = 0; entry < result; entry += libc.buffer().bytes().getChar(entry + DIRENT_LENGTH)) {
            names.add(entries.substring(entry + DIRENT_NAME, entries.indexOf(0, entry + DIRENT_NAME)));
        }
        return List.copyOf(names);
    }

    @Override
    public void close() {
        libc.attempt(Function.CLOSE, descriptor);
    }
}
