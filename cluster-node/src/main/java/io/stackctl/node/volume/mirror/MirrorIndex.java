package io.stackctl.node.volume.mirror;

import io.stackctl.node.volume.files.ContentChecksum.Content;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.SplitMix;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Records which version of each file a mirror has. A copy is settled if any later write to the original changes its
 * version. A directory is active if the latest pass had work to do in or below it.
 */
final class MirrorIndex implements AutoCloseable {
    /** The bit of a stored version that is set if the copy is settled. */
    private static final long SETTLED = 1;

    private LongTable versions = new LongTable();
    private final LongTable checksums = new LongTable();
    private final LongTable zeroTails = new LongTable();
    private LongTable active = new LongTable();

    /** The key of a directory's entry. */
    static long key(long directory, String name) {
        long hash = SplitMix.hash(directory, '/');
        for (int i = 0; i < name.length(); i++) {
            hash = SplitMix.hash(hash, name.charAt(i));
        }
        return hash;
    }

    void put(long key, FileStatus original, boolean settled) {
        versions.put(key, settled ? original.version() | SETTLED : original.version() & ~SETTLED);
    }

    void remove(long key) {
        versions.remove(key);
    }

    /** Whether the copy is known to equal the original. */
    boolean isCurrent(long key, FileStatus original) {
        return versions.get(key) == (original.version() | SETTLED);
    }

    /** The version that the copy is known to have; empty if it is not settled. */
    OptionalLong settledVersion(long key) {
        long version = versions.get(key);
        return (version & SETTLED) == 0 ? OptionalLong.empty() : OptionalLong.of(version);
    }

    boolean hasVersion(long key, FileStatus original) {
        return (versions.get(key) | SETTLED) == (original.version() | SETTLED);
    }

    /** Makes the next pass compare every file with its original. */
    void clearVersions() {
        versions.close();
        versions = new LongTable();
    }

    /** {@code copy} is the mirror's file, so that all its hard links share the entry. */
    void putContent(FileStatus copy, Content content) {
        checksums.put(copy.identity(), content.checksum());
        zeroTails.put(copy.identity(), content.zeroTail());
    }

    void removeContent(FileStatus copy) {
        checksums.remove(copy.identity());
        zeroTails.remove(copy.identity());
    }

    Optional<Content> content(FileStatus copy) {
        long checksum = checksums.get(copy.identity());
        return checksum == 0 ? Optional.empty() : Optional.of(new Content(checksum, zeroTails.get(copy.identity())));
    }

    void markActive(long directory) {
        active.put(directory, 1);
    }

    boolean isActive(long directory) {
        return active.get(directory) != 0;
    }

    void clearActive() {
        active.close();
        active = new LongTable();
    }

    @Override
    public void close() {
        versions.close();
        checksums.close();
        zeroTails.close();
        active.close();
    }
}
