package io.stackctl.node.volume.mirror;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Carries a mirror's knowledge of changes to a copy on another node, where rsync would miss a change that keeps a file's
 * size and mtime. A stamp file has pairs of 64-bit hashes, of a path and of its version. A path with the same stamp in
 * two files has the same content. A file that is not settled has no stamp.
 */
public final class FileStamps {
    /** After a power loss, a file may have new data and its old ctime, so stamps are valid only within one process. */
    private static final long PROCESS = UUID.randomUUID().getLeastSignificantBits();

    /** An atime and an mtime, in seconds and nanoseconds, that no real file is expected to have. */
    private static final long[] OUTDATED_TIMES = {54_321, 987_654_321, 54_321, 987_654_321};

    private FileStamps() {}

    private interface Visitor {
        void visit(OpenFile directory, String name, long key, FileStatus status) throws IOException;
    }

    static void write(MirrorIndex index, Path mirror, Path file) throws IOException, InterruptedException {
        try (var output = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            forEachFile(mirror, (_, _, key, _) -> {
                OptionalLong version = index.settledVersion(key);
                if (version.isPresent()) {
                    output.writeLong(key);
                    output.writeLong(LongTable.hash(PROCESS, version.getAsLong()));
                }
            });
        }
    }

    /** Changes the mtime of every file in {@code copy} that does not have the same stamp in both stamp files. */
    public static void markOutdated(Path copy, Optional<Path> present, Path wanted)
            throws IOException, InterruptedException {
        try (var before = new LongTable();
                var after = new LongTable()) {
            if (present.isPresent()) {
                read(present.get(), before);
                read(wanted, after);
            }
            forEachFile(copy, (directory, name, key, status) -> {
                if (before.get(key) == 0 || before.get(key) != after.get(key)) {
                    markOutdated(directory, name, status);
                }
            });
        }
    }

    private static void markOutdated(OpenFile directory, String name, FileStatus status) throws IOException {
        if (status.links() > 1) {
            // The names may no longer be one file, and a write in place would change them all. The last name keeps the
            // data.
            directory.delete(name, status);
            return;
        }
        Libc libc = directory.libc();
        libc.buffer.bytes().asLongBuffer().put(OUTDATED_TIMES);
        libc.call(Libc.Function.UTIMENSAT, directory.descriptor(), libc.string(name), libc.buffer.address(), 0);
    }

    private static void read(Path file, LongTable stamps) throws IOException {
        try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
            for (long remaining = Files.size(file) / (2 * Long.BYTES); remaining > 0; remaining--) {
                stamps.put(input.readLong(), input.readLong());
            }
        }
    }

    private static void forEachFile(Path directory, Visitor visitor) throws IOException, InterruptedException {
        try (var libc = new Libc();
                var root = OpenFile.root(libc, directory)) {
            forEachFile(root, Mirror.ROOT_KEY, visitor);
        }
    }

    private static void forEachFile(OpenFile directory, long directoryKey, Visitor visitor)
            throws IOException, InterruptedException {
        directory.forEachName(name -> {
            long key = MirrorIndex.key(directoryKey, name);
            FileStatus status = directory
                    .status(name)
                    .orElseThrow(() -> new CopyFailure("another process is deleting the local copy"));
            if (status.isRegular()) {
                visitor.visit(directory, name, key, status);
            } else if (status.isDirectory()) {
                try (var child = directory.subdirectory(name)) {
                    forEachFile(child, key, visitor);
                }
            }
        });
    }
}
