package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import io.stackctl.node.io.Libc.SystemCall;
import io.stackctl.node.volume.files.ContentChecksum;
import io.stackctl.node.volume.files.ContentChecksum.Content;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Makes one file equal to another, and writes only the blocks that differ. */
final class FileCopier {
    private static final int PAGE_BYTES = PageHash.PAGE_BYTES;
    private static final int FICLONE = 0x40049409;
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;
    private static final int SYNC_WRITE_AND_WAIT = 7;

    /** The host assigns this attribute, and may refuse to change it. */
    private static final String SELINUX_LABEL = "security.selinux";

    private final Libc libc;
    private final Libc.Buffer oldBlock;
    private final LongConsumer progress;

    FileCopier(Libc libc, LongConsumer progress) {
        this.libc = libc;
        this.oldBlock = libc.allocate(Libc.BUFFER_BYTES);
        this.progress = progress;
    }

    /** Writes back the file's dirty pages. A write through mmap updates the ctime only if its page is clean. */
    void flush(OpenFile file) throws IOException {
        libc.call(Function.SYNC_FILE_RANGE, file.descriptor(), 0, 0, SYNC_WRITE_AND_WAIT);
    }

    /** Describes the bytes as they were read from the source; empty if the file was cloned, or has shrunk. */
    Optional<Content> copyContent(OpenFile source, long size, OpenFile target)
            throws IOException, InterruptedException {
        long oldSize = target.status().size();
        if (oldSize > size) {
            libc.call(Function.FTRUNCATE, target.descriptor(), size);
        }
        if (libc.attempt(Function.IOCTL, target.descriptor(), FICLONE, source.descriptor()) == 0) {
            progress.accept(size);
            return Optional.empty();
        }
        var checksum = new ContentChecksum();
        for (long position = 0; position < size; ) {
            long start = source.nextData(position, size);
            if (start > position && position < oldSize) {
                erase(target, position, start);
            }
            if (start == size) {
                libc.call(Function.FTRUNCATE, target.descriptor(), size);
                break;
            }
            long end = Math.max(start + 1, source.nextHole(start, size));
            for (position = start; position < end; ) {
                ByteBuffer block = source.read(position, end);
                if (!block.hasRemaining()) {
                    // The file has a new version, and is copied again.
                    return Optional.empty();
                }
                int length = writeBlock(target, position, block.limit(), oldSize);
                checksum.add(position, block.limit(length));
                progress.accept(length);
                position += length;
            }
        }
        return Optional.of(checksum.finish(size));
    }

    private void erase(OpenFile file, long start, long end) throws IOException {
        if (libc.attempt(Function.FALLOCATE, file.descriptor(), PUNCH_HOLE_KEEP_SIZE, start, end - start) < 0) {
            libc.call(Function.FTRUNCATE, file.descriptor(), start);
        }
    }

    /** Returns how many bytes of the shared buffer the target now has. */
    private int writeBlock(OpenFile target, long position, int length, long oldSize) throws IOException {
        if (position >= oldSize
                || libc.call(Function.PREAD, target.descriptor(), oldBlock.address(), length, position) != length) {
            return write(target, position, 0, length);
        }
        // A database changes scattered pages, and every page that is written competes with its syncs.
        for (int start = 0; start < length; ) {
            int end = start;
            while (end < length && !libc.equal(libc.buffer(), oldBlock, end, Math.min(PAGE_BYTES, length - end))) {
                end = Math.min(end + PAGE_BYTES, length);
            }
            start += end == start ? PAGE_BYTES : write(target, position, start, end);
        }
        return length;
    }

    private int write(OpenFile target, long position, int start, int end) throws IOException {
        return (int) libc.call(
                Function.PWRITE, target.descriptor(), libc.buffer().address() + start, end - start, position + start);
    }

    /** Creates a symbolic link, device, pipe or socket. */
    void copySpecial(OpenFile source, FileStatus status, OpenFile directory, String name) throws IOException {
        if (status.isSymbolicLink()) {
            libc.call(
                    Function.SYMLINKAT, libc.string(source.linkTarget("")), directory.descriptor(), libc.string(name));
        } else {
            libc.call(
                    Function.SYSCALL,
                    SystemCall.MKNODAT.number,
                    directory.descriptor(),
                    libc.string(name),
                    status.mode(),
                    status.specialDevice());
        }
        try (var target = directory.pin(name).orElseThrow(() -> new IOException("its copy was deleted"))) {
            copyMetadata(source, status, target);
        }
    }

    /** The owner comes first, because changing it clears capabilities and the setuid bit. */
    void copyMetadata(OpenFile source, FileStatus status, OpenFile target) throws IOException {
        libc.call(
                Function.FCHOWNAT,
                target.descriptor(),
                libc.string(""),
                status.uid(),
                status.gid(),
                OpenFile.AT_EMPTY_PATH);
        copyAttributes(source.path(), target.path());
        if (!status.isSymbolicLink()) {
            libc.call(Function.CHMOD, libc.string(target.path()), status.permissions());
        }
        libc.buffer().bytes().asLongBuffer().put(new long[] {
            status.mtimeSeconds(), status.mtimeNanos(), status.mtimeSeconds(), status.mtimeNanos()
        });
        libc.call(
                Function.UTIMENSAT,
                Libc.AT_FDCWD,
                libc.string(target.path()),
                libc.buffer().address(),
                0);
    }

    private void copyAttributes(String source, String target) throws IOException {
        // Even a new file can have attributes: it inherits its directory's default ACL.
        for (String name : attributeNames(target)) {
            checkAttribute(name, libc.attempt(Function.REMOVEXATTR, libc.string(target), libc.string(name)));
        }
        for (String name : attributeNames(source)) {
            long result = libc.attempt(
                    Function.GETXATTR,
                    libc.string(source),
                    libc.string(name),
                    libc.buffer().address(),
                    Libc.BUFFER_BYTES);
            if (result >= 0) {
                result = libc.attempt(
                        Function.SETXATTR,
                        libc.string(target),
                        libc.string(name),
                        libc.buffer().address(),
                        result,
                        0);
            }
            checkAttribute(name, result);
        }
    }

    private void checkAttribute(String name, long result) throws IOException {
        if (result != -Libc.ENOTSUP && result != -Libc.ENODATA && !name.equals(SELINUX_LABEL)) {
            libc.require(result);
        }
    }

    private List<String> attributeNames(String path) throws IOException {
        long length = libc.attempt(
                Function.LISTXATTR, libc.string(path), libc.buffer().address(), Libc.BUFFER_BYTES);
        if (length == 0 || length == -Libc.ENOTSUP) {
            return List.of();
        }
        return List.of(libc.buffer().string(0, (int) libc.require(length)).split("\0"));
    }
}
