package io.stackctl.node.agent.task;

import io.stackctl.node.agent.volume.MountContents;
import io.stackctl.node.agent.volume.PinnedFile;
import io.stackctl.node.agent.volume.TreeScan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Observes the files behind one mount of a task that has started: whether they are data, and whether they have changed since. */
final class WatchedMount implements AutoCloseable {
    /** Reads the files to tell what they are. */
    interface Comparison {
        MountContents compare(Path directory) throws IOException;
    }

    private final String storage;
    private final PinnedFile root;
    private final Set<String> mountPoints;
    private Optional<Comparison> comparison;
    private Optional<Instant> unchangedSince;
    private Optional<MountContents> contents = Optional.empty();
    private TreeScan scan;

    /** The stamp of the files from just before the last comparison. */
    private OptionalLong compared = OptionalLong.empty();

    /**
     * @param root is followed if it is renamed, as the container's mount follows it
     * @param comparison empty if it does not matter whether the files are data
     * @param start when the task could first write; empty if that is unknown, or if changes do not matter
     */
    WatchedMount(
            String storage,
            PinnedFile root,
            Set<String> mountPoints,
            Optional<Comparison> comparison,
            Optional<Instant> start) {
        this.storage = storage;
        this.root = root;
        this.mountPoints = mountPoints;
        this.comparison = comparison;
        this.unchangedSince = start;
        this.scan = new TreeScan(root.path(), mountPoints);
    }

    String storage() {
        return storage;
    }

    /** Empty unless the files have been compared. */
    Optional<MountContents> contents() {
        return contents;
    }

    boolean isUnchanged() {
        return unchangedSince.isPresent();
    }

    /** From now on, the files count as changed. */
    void stopWatchingChanges() {
        unchangedSince = Optional.empty();
    }

    /** Whether a further look can find anything new. */
    boolean isOpen() {
        return comparison.isPresent() || unchangedSince.isPresent();
    }

    /** Examines at most this many entries. Returns whether that has completed a pass, or has left nothing to find. */
    boolean look(int budget) {
        try {
            boolean complete = scan.advance(budget);
            unchangedSince = unchangedSince.filter(start -> !scan.lastChange().isAfter(start));
            if (comparison.isPresent()) {
                boolean hasFirstFile = scan.files() > 0
                        && contents.equals(Optional.of(MountContents.EMPTY))
                        && compared.equals(OptionalLong.of(0));
                if (complete ? !compared.equals(OptionalLong.of(scan.stamp())) : contents.isEmpty() || hasFirstFile) {
                    compared = complete ? OptionalLong.of(scan.stamp()) : OptionalLong.empty();
                    contents = Optional.of(comparison.get().compare(root.path()));
                    comparison = comparison.filter(_ -> contents.orElseThrow() != MountContents.WRITTEN);
                }
            }
            if (complete || !isOpen()) {
                restart();
            }
            return complete || !isOpen();
        } catch (IOException _) {
            // What cannot be observed counts as written.
            contents = comparison.isPresent() ? Optional.of(MountContents.WRITTEN) : contents;
            comparison = Optional.empty();
            unchangedSince = Optional.empty();
            return true;
        }
    }

    /** Discards the pass in progress, which may have missed a recent change. */
    void restart() {
        closeScan();
        scan = new TreeScan(root.path(), mountPoints);
    }

    private void closeScan() {
        try {
            scan.close();
        } catch (IOException _) {
            // The directory was only read.
        }
    }

    @Override
    public void close() {
        closeScan();
        root.close();
    }
}
