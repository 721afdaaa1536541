package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.node.volume.files.SplitMix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.LongConsumer;

/**
 * A local copy of a directory that is in use, including the file systems that are mounted in it. Changes are found by
 * inode and ctime, which a program cannot set. The index is only in memory, so a copy is never trusted after a crash.
 * One thread at a time may use a mirror.
 */
public final class Mirror implements AutoCloseable {
    static final long ROOT_KEY = 0;

    /** How old a ctime must be to be trusted. Allows for coarse timestamps, and for a write that has set the ctime but not yet stored its data. */
    static final Duration CTIME_MARGIN = Duration.ofSeconds(2);

    private final Path source;
    private final Path copy;

    /** Has a name for each file with hard links, so that a pass can link to it without knowing its other names. */
    private final Path links;

    /** Empty if the source may be network storage, on which any call can block forever. */
    private final OptionalLong sourceIdentity;

    private final Duration margin;
    private final MirrorIndex index;
    private Optional<MirrorSummary> summary = Optional.empty();

    /** Creates the directory {@code copy}, and a hidden one beside it. The caller deletes them. */
    public Mirror(Path source, Path copy) throws IOException {
        this(source, copy, CTIME_MARGIN);
    }

    Mirror(Path source, Path copy, Duration margin) throws IOException {
        this.source = source;
        this.copy = Files.createDirectory(copy);
        this.links = Files.createDirectory(copy.resolveSibling(".links-" + UUID.randomUUID()));
        this.margin = margin;
        this.sourceIdentity = identityIfLocal(source, copy);
        this.index = new MirrorIndex();
    }

    private static OptionalLong identityIfLocal(Path source, Path copy) throws IOException {
        try (var libc = new Libc();
                var from = OpenFile.root(libc, source);
                var to = OpenFile.root(libc, copy)) {
            long type = from.fileSystemType();
            boolean local = type == to.fileSystemType() || MirrorPass.MMAP_TRACKING_FILE_SYSTEMS.contains(type);
            return local ? OptionalLong.of(from.status().identity()) : OptionalLong.empty();
        }
    }

    /** Whether the source is known to have been removed or replaced. */
    public boolean isSourceGone() {
        try {
            return sourceIdentity.isPresent() && !sourceIdentity.equals(identityIfLocal(source, copy));
        } catch (IOException _) {
            return true;
        }
    }

    /** {@code progress} receives the length of each block that is read. */
    MirrorPass.Result update(MirrorPass.Mode mode, LongConsumer progress) throws IOException, InterruptedException {
        if (mode == MirrorPass.Mode.LIVE) {
            index.clearActive();
        }
        Optional<MirrorSummary> before = summary;
        summary = Optional.empty();
        try (var libc = new Libc();
                var from = OpenFile.root(libc, source);
                var to = OpenFile.root(libc, copy);
                var linked = OpenFile.root(libc, links)) {
            MirrorPass.Result result = new MirrorPass(index, new FileCopier(libc, progress), linked, margin, mode)
                    .run(from, to, String.valueOf(copy.getFileName()));
            if (result.exact()) {
                summary = before;
            }
            return result;
        }
    }

    boolean skippedDirectoriesAreUnchanged() throws IOException, InterruptedException {
        try (var libc = new Libc();
                var from = OpenFile.root(libc, source);
                var to = OpenFile.root(libc, copy)) {
            return SkippedDirectories.areUnchanged(index, from, to);
        }
    }

    /** Ends a series of updates, and describes the copy. */
    public MirrorSummary finish() throws IOException, InterruptedException {
        if (summary.isEmpty()) {
            deleteUnusedLinks();
            summary = Optional.of(MirrorSummary.read(copy));
        }
        return summary.get();
    }

    public Path directory() {
        return copy;
    }

    /** Changes if the directory is replaced. It omits the device number, which a reboot may change. */
    public static long lastingIdentity(Path directory) throws IOException {
        try (var libc = new Libc();
                var root = OpenFile.root(libc, directory)) {
            FileStatus status = root.status();
            return SplitMix.hash(SplitMix.hash(0, status.inode()), status.birthNanos());
        }
    }

    /** Writes the {@link FileStamps} of the copy. */
    public void writeStamps(Path file) throws IOException, InterruptedException {
        FileStamps.write(index, copy, file);
    }

    /** Makes the next update compare every block with the source. */
    public void invalidate() {
        index.clearVersions();
    }

    public boolean isFinished() {
        return summary.isPresent();
    }

    /** Whether the copy is as {@link #finish} left it. An update would not notice what another program has done to it. */
    public boolean isIntact() throws InterruptedException {
        try {
            return summary.isPresent()
                    && Files.isDirectory(links)
                    && summary.get().fingerprint() == MirrorSummary.read(copy).fingerprint();
        } catch (IOException _) {
            return false;
        }
    }

    private void deleteUnusedLinks() throws IOException, InterruptedException {
        try (var libc = new Libc();
                var directory = OpenFile.root(libc, links)) {
            directory.forEachName(name -> {
                Optional<FileStatus> status = directory.status(name);
                if (status.isPresent() && status.get().links() == 1) {
                    index.remove(Long.parseLong(name));
                    index.removeContent(status.get());
                    directory.delete(name, status.get());
                }
            });
        }
    }

    @Override
    public void close() {
        index.close();
    }
}
