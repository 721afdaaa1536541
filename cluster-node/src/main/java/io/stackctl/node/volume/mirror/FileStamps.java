package io.stackctl.node.volume.mirror;

import io.stackctl.node.volume.files.ContentChecksum.Content;
import io.stackctl.node.volume.files.SplitMix;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Carries a mirror's knowledge of its files to a copy on another node. A stamp file has pairs of a 64-bit key and value.
 * The hash of a path is the key of the file's version, which a file that is not settled lacks. Its checksum and zero tail
 * have derived keys, which version 1.1.0 neither writes nor looks up.
 */
final class FileStamps implements AutoCloseable {
    /** After a power loss, a file may have new data and its old ctime, so versions are valid only within one process. */
    private static final long PROCESS = UUID.randomUUID().getLeastSignificantBits();

    // These extend the hash of a path, so they must differ from every byte of a name.
    private static final long CHECKSUM = -1;
    private static final long ZERO_TAIL = -2;

    private final LongTable values = new LongTable();

    static void write(MirrorIndex index, Path mirror, Path stamps) throws IOException, InterruptedException {
        try (var output = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(stamps)))) {
            CopiedFile.forEach(mirror, file -> {
                OptionalLong version = index.settledVersion(file.key());
                if (version.isPresent()) {
                    write(output, file.key(), SplitMix.hash(PROCESS, version.getAsLong()));
                }
                Content content = content(index, file);
                write(output, SplitMix.hash(file.key(), CHECKSUM), content.checksum());
                if (content.zeroTail() > 0) {
                    // One more than the offset, because 0 means absent.
                    write(
                            output,
                            SplitMix.hash(file.key(), ZERO_TAIL),
                            file.status().size() - content.zeroTail() + 1);
                }
            });
        }
    }

    private static void write(DataOutputStream output, long key, long value) throws IOException {
        output.writeLong(key);
        output.writeLong(value);
    }

    /** A reflink has the source's own blocks, which nothing has read yet. */
    private static Content content(MirrorIndex index, CopiedFile file) throws IOException, InterruptedException {
        Optional<Content> known = index.content(file.status());
        Content content = known.isPresent() ? known.get() : file.readContent();
        index.putContent(file.status(), content);
        return content;
    }

    void load(Path stamps) throws IOException {
        try (var input = new DataInputStream(new BufferedInputStream(Files.newInputStream(stamps)))) {
            for (long remaining = Files.size(stamps) / (2 * Long.BYTES); remaining > 0; remaining--) {
                values.put(input.readLong(), input.readLong());
            }
        }
    }

    boolean agreesWith(FileStamps other, CopiedFile file) {
        long version = values.get(file.key());
        return version != 0 && version == other.values.get(file.key()) && checksum(file) == other.checksum(file);
    }

    private long checksum(CopiedFile file) {
        return values.get(SplitMix.hash(file.key(), CHECKSUM));
    }

    /** Where the zeros at the end of the source's file begin; empty if it ends in another byte. */
    OptionalLong zeroTailStart(CopiedFile file) {
        long value = values.get(SplitMix.hash(file.key(), ZERO_TAIL));
        return value == 0 ? OptionalLong.empty() : OptionalLong.of(value - 1);
    }

    /** Reads the selected files, and returns the path of the first that differs from the source. */
    Optional<String> findDifference(Path copy, Predicate<CopiedFile> selected)
            throws IOException, InterruptedException {
        var found = new ArrayList<String>();
        CopiedFile.forEach(copy, file -> {
            if (found.isEmpty() && selected.test(file) && file.readContent().checksum() != checksum(file)) {
                found.add(file.printablePath());
            }
        });
        return found.stream().findFirst();
    }

    @Override
    public void close() {
        values.close();
    }
}
