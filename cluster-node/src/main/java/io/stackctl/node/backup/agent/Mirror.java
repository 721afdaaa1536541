package io.stackctl.node.backup.agent;

import io.stackctl.node.agent.volume.FileSystemCalls;
import io.stackctl.node.io.ChildProcess;
import io.stackctl.spec.backup.BackupPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/*
 * A pass deletes from the copy whatever may have changed since the previous pass began, and lets GNU cp add what is
 * missing. Changes are found by ctime, which a program cannot set. A write through mmap updates the ctime only if the
 * page was clean, so a pass begins by syncing the file system. On file systems where that is not known to work, the
 * last pass copies everything.
 */
/** A local copy of a directory that is in use, which can be brought up to date quickly once its writers are paused. */
final class Mirror {
    /** The magic numbers of ext4, XFS and btrfs, on which ctime is known to reflect writes through mmap. */
    private static final Set<String> MMAP_TRACKING_FILE_SYSTEMS = Set.of("ef53", "58465342", "9123683e");

    /**
     * How long before a pass a file's ctime may be and still count as a change. Allows for coarse timestamps, and for a
     * write that has set the ctime but not yet stored its data.
     */
    private static final Duration CTIME_MARGIN = Duration.ofSeconds(2);

    private final Path source;
    private final Path copy;
    private final Duration margin;
    private final boolean incremental;
    private Instant passStartedAt = Instant.now();
    private long passStartNanos = System.nanoTime();

    Mirror(Path source, Path copy) throws IOException, InterruptedException {
        this(source, copy, CTIME_MARGIN);
    }

    Mirror(Path source, Path copy, Duration margin) throws IOException, InterruptedException {
        // The directory itself may be a symbolic link.
        this.source = source.resolve(".");
        this.copy = Files.createDirectory(copy);
        this.margin = margin;
        try (var stat = ChildProcess.start(List.of("stat", "--file-system", "--format=%t", this.source.toString()))) {
            this.incremental =
                    MMAP_TRACKING_FILE_SYSTEMS.contains(stat.await().messages().strip());
        }
    }

    /**
     * Copies the files while they are still being written. Errors are expected and ignored; {@link #finalCopy} reports
     * those that persist.
     */
    void preCopy() throws IOException, InterruptedException {
        var now = Instant.now();
        long nanos = System.nanoTime();
        if (incremental) {
            FileSystemCalls.syncFileSystem(source);
        }
        dropChanged();
        passStartedAt = now;
        passStartNanos = nanos;
        if (incremental) {
            var _ = addMissing();
            // Deleting takes time, which is better spent before the pause.
            dropChanged();
        }
    }

    /** Makes the copy exact, provided that nothing writes meanwhile. */
    void finalCopy() throws IOException, InterruptedException {
        dropChanged();
        var result = addMissing();
        if (result.code() != 0) {
            throw new CopyFailure("cannot copy the volume: " + result.summary());
        }
    }

    /**
     * Whether anything was written after the instant. A ctime in the future is ignored, because it stems from a clock
     * that was set back.
     */
    boolean changedSince(Instant instant) throws IOException, InterruptedException {
        try (var find = ChildProcess.start(List.of(
                "find",
                source.toString(),
                "-xdev",
                "-newerct",
                instant.toString(),
                "!",
                "-newerct",
                Instant.now().plus(BackupPolicy.MAX_PAUSE_LIMIT).toString(),
                "-print",
                "-quit"))) {
            var result = find.await();
            return result.code() != 0 || !result.messages().isEmpty();
        }
    }

    /** Without --remove-destination, cp would write through a link that a container has since replaced with a file. */
    private ChildProcess.Result addMissing() throws IOException, InterruptedException {
        try (var cp = ChildProcess.startTiedToThread(
                List.of(
                        "cp",
                        "--archive",
                        "--update",
                        "--remove-destination",
                        "--reflink=auto",
                        "--one-file-system",
                        "--no-target-directory",
                        source.toString(),
                        copy.toString()),
                Path.of("/"),
                Map.of())) {
            return cp.await();
        }
    }

    private void dropChanged() throws IOException, InterruptedException {
        // If the clock was set back, this is earlier than passStartedAt.
        var byElapsedTime = Instant.now().minusNanos(System.nanoTime() - passStartNanos);
        var since = FileTime.from(
                Collections.min(List.of(passStartedAt, byElapsedTime)).minus(margin));
        boolean changed = hasChanged(attributes(source), since);
        dropChanged(
                source,
                copy,
                since,
                changed,
                !incremental || (changed && hasChanged(attributes(source.resolve("..")), since)));
    }

    /**
     * Renaming a directory changes its ctime and its parent's, but not that of its files. So if both ctimes have
     * changed, all of the directory's files are deleted from the copy.
     */
    private static void dropChanged(
            Path original, Path directory, FileTime since, boolean parentChanged, boolean dropAll)
            throws IOException, InterruptedException {
        // New directories would inherit a setgid bit, which cp does not clear. So reset the mode; cp restores the
        // original mode when it is done.
        Files.setAttribute(directory, "unix:mode", 0700);
        try (var entries = Files.newDirectoryStream(directory)) {
            for (var entry : entries) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                var live = original.resolve(entry.getFileName());
                var liveAttributes = dropAll ? Map.<String, Object>of() : attributes(live);
                var copied = Files.readAttributes(entry, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                boolean changed = hasChanged(liveAttributes, since);
                boolean drop;
                if (copied.isDirectory()) {
                    drop = !Objects.equals(liveAttributes.get("isDirectory"), true) || (changed && parentChanged);
                    dropChanged(live, entry, since, changed, drop);
                } else {
                    // A copy that failed halfway has another size or time.
                    drop = changed
                            || !Objects.equals(liveAttributes.get("size"), copied.size())
                            || !copied.lastModifiedTime().equals(liveAttributes.get("lastModifiedTime"));
                }
                if (drop) {
                    Files.delete(entry);
                }
            }
        }
    }

    private static boolean hasChanged(Map<String, Object> attributes, FileTime since) {
        return !(attributes.get("ctime") instanceof FileTime time) || time.compareTo(since) >= 0;
    }

    /** Empty if the file is gone. */
    private static Map<String, Object> attributes(Path file) {
        try {
            return Files.readAttributes(
                    file, "unix:ctime,size,lastModifiedTime,isDirectory", LinkOption.NOFOLLOW_LINKS);
        } catch (IOException _) {
            return Map.of();
        }
    }
}
