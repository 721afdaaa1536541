package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.CopyFailure;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One walk that updates a mirror. An unchanged file costs one system call. An interrupted pass leaves the index valid. */
final class MirrorPass {
    /** The magic numbers of ext4, XFS and btrfs, on which ctime is known to reflect writes through mmap. */
    static final Set<Long> MMAP_TRACKING_FILE_SYSTEMS = Set.of(0xef53L, 0x58465342L, 0x9123683eL);

    private static final int MAX_PATH_BYTES = 4096;

    private final MirrorIndex index;
    private final FileCopier copier;
    private final OpenFile links;
    private final Duration margin;
    private final Mode mode;
    private final Map<Long, Boolean> tracksWrites = new HashMap<>();
    private long mirrorIdentity;
    private long visited;
    private long updated;
    private long copyNanos;
    private boolean changed;
    private LastWrite lastWrite = new LastWrite.None();
    private Settling settling = new Settling.Done();

    enum Mode {
        LIVE,
        /** Does not wait for the disk, so the files that it copies stay unsettled. */
        PAUSED,
        /** Also skips the directories that are not active. */
        PAUSED_ACTIVE_ONLY
    }

    /**
     * What a pass found.
     *
     * @param exact whether there was nothing to do, which proves that the copy shows the instant at which the pass began
     * @param changed whether a file had a new version, and was not merely unsettled
     */
    record Result(
            long entries, boolean exact, boolean changed, Duration copyTime, LastWrite lastWrite, Settling settling) {
        static final Result EMPTY =
                new Result(0, true, false, Duration.ZERO, new LastWrite.None(), new Settling.Done());

        Result plus(Result other) {
            return new Result(
                    entries + other.entries,
                    exact && other.exact,
                    changed || other.changed,
                    copyTime.plus(other.copyTime),
                    lastWrite.later(other.lastWrite),
                    settling.later(other.settling));
        }
    }

    private record Directory(OpenFile source, OpenFile copy, long key, String path) {}

    MirrorPass(MirrorIndex index, FileCopier copier, OpenFile links, Duration margin, Mode mode) {
        this.index = index;
        this.copier = copier;
        this.links = links;
        this.margin = margin;
        this.mode = mode;
    }

    Result run(OpenFile source, OpenFile copy, String name) throws IOException, InterruptedException {
        mirrorIdentity = copy.status().identity();
        try {
            updateDirectory(new Directory(source, copy, Mirror.ROOT_KEY, name), source.status());
        } catch (IOException failure) {
            throw failureAt(name, failure);
        }
        return new Result(visited, updated == 0, changed, Duration.ofNanos(copyNanos), lastWrite, settling);
    }

    private void updateDirectory(Directory directory, FileStatus status) throws IOException, InterruptedException {
        if (status.identity() == mirrorIdentity) {
            throw new IOException("it is the copy itself");
        }
        if (directory.path().length() > MAX_PATH_BYTES) {
            throw new IOException("its path is too long");
        }
        long updatedBefore = updated;
        boolean current = index.isCurrent(directory.key(), status);
        boolean settled = current || beginUpdate(directory.key(), directory.source(), status);
        // Updating an entry changes the copy's mtime, which an interrupted pass does not restore.
        index.remove(directory.key());
        if (!current) {
            deleteRemovedEntries(directory);
        }
        directory.source().forEachName(name -> visit(directory, name));
        if (updated > updatedBefore) {
            copier.copyMetadata(directory.source(), status, directory.copy());
        }
        endUpdate(directory.key(), directory.source(), status, settled);
        if (updated > updatedBefore) {
            index.markActive(directory.key());
        }
    }

    private void deleteRemovedEntries(Directory directory) throws IOException, InterruptedException {
        directory.copy().forEachName(name -> {
            if (directory.source().status(name).isEmpty()) {
                delete(directory.copy(), name, MirrorIndex.key(directory.key(), name));
            }
        });
    }

    private void visit(Directory parent, String name) throws CopyFailure, InterruptedException {
        visited++;
        long key = MirrorIndex.key(parent.key(), name);
        try {
            Optional<FileStatus> status = parent.source().status(name);
            if (status.isPresent() && canSkip(key, status.get())) {
                return;
            }
            Optional<OpenFile> pinned = parent.source().pin(name);
            if (pinned.isEmpty()) {
                noteConcurrentWrite();
                return;
            }
            try (var source = pinned.get()) {
                update(parent, name, key, source);
            }
        } catch (IOException failure) {
            throw failureAt(parent.path() + "/" + name, failure);
        }
    }

    private static CopyFailure failureAt(String path, IOException failure) {
        if (failure instanceof CopyFailure located) {
            return located;
        }
        return new CopyFailure(
                "cannot copy " + Libc.decode(path).replaceAll("\\p{Cntrl}", "?") + ": " + failure.getMessage());
    }

    private boolean canSkip(long key, FileStatus status) {
        boolean mustDescend = status.isDirectory() && (mode != Mode.PAUSED_ACTIVE_ONLY || index.isActive(key));
        return !mustDescend && index.isCurrent(key, status);
    }

    private void update(Directory parent, String name, long key, OpenFile pinned)
            throws IOException, InterruptedException {
        FileStatus status = pinned.status();
        if (!status.isDirectory()) {
            long startedAt = System.nanoTime();
            updateFile(parent.copy(), name, key, pinned, status);
            copyNanos += System.nanoTime() - startedAt;
            return;
        }
        if (!index.isCurrent(key, status)
                && parent.copy().status(name).filter(FileStatus::isDirectory).isEmpty()) {
            delete(parent.copy(), name, key);
            parent.copy().createDirectory(name);
        }
        try (var source = pinned.reopen();
                var copy = parent.copy().subdirectory(name)) {
            updateDirectory(new Directory(source, copy, key, parent.path() + "/" + name), status);
        }
    }

    private void updateFile(OpenFile directory, String name, long key, OpenFile pinned, FileStatus status)
            throws IOException, InterruptedException {
        boolean settled = beginUpdate(key, pinned, status) && mode == Mode.LIVE;
        Optional<FileStatus> old = directory.status(name);
        if (old.isPresent() && !(isPlainFile(status) && isPlainFile(old.get()))) {
            delete(directory, name, key);
        }
        if (isPlainFile(status)) {
            copyRegular(pinned, status, directory, name, settled);
        } else if (status.isRegular()) {
            directory.createHardLink(name, links, updateLinkedFile(pinned, status, settled));
        } else {
            copier.copySpecial(pinned, status, directory, name);
        }
        endUpdate(key, pinned, status, settled);
    }

    private static boolean isPlainFile(FileStatus status) {
        return status.isRegular() && status.links() <= 1;
    }

    /** Returns the name of the file's one copy in {@link #links}. */
    private String updateLinkedFile(OpenFile pinned, FileStatus status, boolean settled)
            throws IOException, InterruptedException {
        String name = Long.toString(status.identity());
        if (!index.isCurrent(status.identity(), status)) {
            index.remove(status.identity());
            copyRegular(pinned, status, links, name, settled);
            index.put(status.identity(), status, settled);
        }
        return name;
    }

    private void copyRegular(OpenFile pinned, FileStatus status, OpenFile directory, String name, boolean settled)
            throws IOException, InterruptedException {
        try (var source = pinned.reopen();
                var copy = directory.openOrCreate(name)) {
            if (settled) {
                copier.flush(source);
            }
            FileStatus copied = copy.status();
            index.removeContent(copied);
            copier.copyContent(source, status.size(), copy).ifPresent(content -> index.putContent(copied, content));
            copier.copyMetadata(source, status, copy);
        }
    }

    /** Returns whether a write from now on would give the file another ctime. */
    private boolean beginUpdate(long key, OpenFile source, FileStatus status) throws IOException {
        updated++;
        changed |= !index.hasVersion(key, status);
        index.remove(key);
        Instant now = Instant.now();
        // A ctime in the future stems from a clock that was set back.
        if (!status.ctime().isAfter(now)) {
            lastWrite = lastWrite.later(new LastWrite.At(status.ctime()));
        }
        if (!tracksWrites(source, status)) {
            settling = new Settling.Never();
            return false;
        }
        if (Duration.between(status.ctime(), now).abs().compareTo(margin) < 0) {
            settling = settling.later(new Settling.At(status.ctime().plus(margin)));
            return false;
        }
        return true;
    }

    private void endUpdate(long key, OpenFile source, FileStatus status, boolean settled) throws IOException {
        if (source.status().version() == status.version()) {
            index.put(key, status, settled);
        } else {
            noteConcurrentWrite();
        }
    }

    private void noteConcurrentWrite() {
        updated++;
        changed = true;
        lastWrite = new LastWrite.DuringPass();
        settling = settling.later(new Settling.At(Instant.now().plus(margin)));
    }

    private boolean tracksWrites(OpenFile file, FileStatus status) throws IOException {
        Boolean known = tracksWrites.get(status.device());
        if (known == null) {
            known = MMAP_TRACKING_FILE_SYSTEMS.contains(file.fileSystemType());
            tracksWrites.put(status.device(), known);
        }
        return known;
    }

    private void delete(OpenFile directory, String name, long key) throws IOException, InterruptedException {
        index.remove(key);
        Optional<FileStatus> status = directory.status(name);
        if (status.isEmpty()) {
            return;
        }
        if (status.get().isDirectory()) {
            try (var child = directory.subdirectory(name)) {
                child.forEachName(entry -> delete(child, entry, MirrorIndex.key(key, entry)));
            }
        }
        if (isPlainFile(status.get())) {
            index.removeContent(status.get());
        }
        directory.delete(name, status.get());
    }
}
