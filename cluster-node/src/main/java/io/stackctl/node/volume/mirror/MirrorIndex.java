package io.stackctl.node.volume.mirror;

/**
 * Records which version of each file a mirror has. A copy is settled if any later write to the original changes its
 * version. A directory is active if the latest pass had work to do in or below it.
 */
final class MirrorIndex implements AutoCloseable {
    private final LongTable versions = new LongTable();
    private LongTable active = new LongTable();

    /** The key of a directory's entry. */
    static long key(long directory, String name) {
        long hash = LongTable.hash(directory, '/');
        for (int i = 0; i < name.length(); i++) {
            hash = LongTable.hash(hash, name.charAt(i));
        }
        return hash;
    }

    void put(long key, FileStatus original, boolean settled) {
        versions.put(key, settled ? original.version() : ~original.version());
    }

    void remove(long key) {
        versions.remove(key);
    }

    /** Whether the copy is known to equal the original. */
    boolean isCurrent(long key, FileStatus original) {
        return versions.get(key) == original.version();
    }

    boolean hasVersion(long key, FileStatus original) {
        return isCurrent(key, original) || versions.get(key) == ~original.version();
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
        active.close();
    }
}
