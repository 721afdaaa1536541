package io.stackctl.node.volume.mirror;

import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import java.io.IOException;
import java.util.Optional;

/**
 * Checks the directories that a pass skipped during a pause. If they are still as they were before the pause, they were
 * also during it. The check follows the mirror's tree, because the active directories are changing again.
 */
final class SkippedDirectories {
    private final MirrorIndex index;
    private boolean unchanged = true;

    private SkippedDirectories(MirrorIndex index) {
        this.index = index;
    }

    static boolean areUnchanged(MirrorIndex index, OpenFile source, OpenFile copy)
            throws IOException, InterruptedException {
        var check = new SkippedDirectories(index);
        check.directory(Optional.of(source), copy, Mirror.ROOT_KEY);
        return check.unchanged;
    }

    /** {@code source} is empty if the directory has been removed. */
    private void directory(Optional<OpenFile> source, OpenFile copy, long key)
            throws IOException, InterruptedException {
        boolean skipped = key != Mirror.ROOT_KEY && !index.isActive(key);
        if (skipped) {
            unchanged &= source.isPresent() && index.isCurrent(key, source.get().status());
        }
        copy.forEachName(name -> {
            if (!unchanged) {
                return;
            }
            long entryKey = MirrorIndex.key(key, name);
            Optional<FileStatus> status = (skipped ? source.orElseThrow() : copy).status(name);
            if (status.isEmpty() || (skipped && !index.isCurrent(entryKey, status.get()))) {
                unchanged = false;
            } else if (status.get().isDirectory()) {
                descend(source, copy, name, entryKey);
            }
        });
    }

    private void descend(Optional<OpenFile> source, OpenFile copy, String name, long key)
            throws IOException, InterruptedException {
        Optional<OpenFile> original =
                source.isPresent() && source.get().status().isDirectory()
                        ? source.get().pin(name)
                        : Optional.empty();
        try (var child = copy.subdirectory(name)) {
            directory(original, child, key);
        } finally {
            original.ifPresent(OpenFile::close);
        }
    }
}
