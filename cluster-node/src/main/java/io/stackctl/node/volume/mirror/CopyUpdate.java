package io.stackctl.node.volume.mirror;

import io.stackctl.node.io.Libc;
import io.stackctl.node.io.Libc.Function;
import io.stackctl.node.volume.files.FileStatus;
import io.stackctl.node.volume.files.OpenFile;
import io.stackctl.wire.proto.PagedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Surrounds one run of rsync on a copy: it shows rsync which files are outdated, and then reads back what was written. */
public final class CopyUpdate implements AutoCloseable {
    /** An atime and an mtime, in seconds and nanoseconds, that no real file is expected to have. */
    private static final long[] OUTDATED_TIMES = {54_321, 987_654_321, 54_321, 987_654_321};

    private final Path copy;
    private final FileStamps wanted = new FileStamps();

    /** The local version of each file that needs no update. It changes if rsync touches the file anyway. */
    private final LongTable current = new LongTable();

    public CopyUpdate(Path copy) {
        this.copy = copy;
    }

    /** Without a baseline, all files are outdated. {@code sparse}: whether rsync will create holes. */
    public void prepare(Optional<CopyBaseline> baseline, Path stamps, boolean sparse)
            throws IOException, InterruptedException {
        wanted.load(stamps);
        try (var present = new FileStamps()) {
            if (baseline.isPresent()) {
                present.load(baseline.get().stamps());
            }
            CopiedFile.forEach(copy, file -> {
                if (baseline.isPresent() && baseline.get().covers(file) && present.agreesWith(wanted, file)) {
                    current.put(file.key(), file.status().version());
                } else {
                    markOutdated(file, sparse);
                }
            });
        }
    }

    /** Updates those of the offered files that are outdated. New ones are left to rsync. */
    public void updatePages(List<PagedFile> offered, SyncTunnel tunnel) throws IOException, InterruptedException {
        if (offered.isEmpty()) {
            return;
        }
        var byKey = new HashMap<Long, PagedFile>();
        offered.forEach(file -> byKey.put(file.getKey(), file));
        CopiedFile.forEach(copy, file -> {
            PagedFile source = byKey.get(file.key());
            if (source != null && isOutdated(file) && file.status().links() == 1) {
                try (var open = file.directory().openOrCreate(file.name())) {
                    new PageTarget(open, source, tunnel).update();
                }
            }
        });
        tunnel.send(SyncTunnel.END_OF_SECTION);
    }

    private boolean isOutdated(CopiedFile file) {
        return current.get(file.key()) != file.status().version();
    }

    /** Reads the files that were outdated or written, or else {@code all}. Returns one that differs from the source. */
    public Optional<String> findDifference(boolean all) throws IOException, InterruptedException {
        return wanted.findDifference(copy, file -> all || isOutdated(file));
    }

    /** Rsync would miss a change that keeps the file's size and mtime. */
    private void markOutdated(CopiedFile file, boolean sparse) throws IOException {
        OpenFile directory = file.directory();
        if (file.status().links() > 1) {
            // The names may no longer be one file, and a write in place would change them all. The last name keeps the
            // data.
            directory.delete(file.name(), file.status());
            return;
        }
        if (sparse) {
            eraseZeroTail(file);
        }
        Libc libc = directory.libc();
        FileStatus parent = directory.status();
        if (parent.isSticky()) {
            // Before 3.2.4, fs.protected_regular keeps rsync from opening another user's file. It restores the owner.
            libc.call(Function.FCHOWNAT, directory.descriptor(), libc.string(file.name()), parent.uid(), -1, 0);
        }
        libc.buffer().bytes().asLongBuffer().put(OUTDATED_TIMES);
        libc.call(
                Function.UTIMENSAT,
                directory.descriptor(),
                libc.string(file.name()),
                libc.buffer().address(),
                0);
    }

    /** Before 3.3, rsync with --inplace and --sparse keeps the old bytes where a file should end in zeros. */
    private void eraseZeroTail(CopiedFile file) throws IOException {
        OptionalLong start = wanted.zeroTailStart(file);
        if (start.isEmpty() || start.getAsLong() >= file.status().size()) {
            return;
        }
        try (var open = file.directory().openOrCreate(file.name())) {
            open.libc().call(Function.FTRUNCATE, open.descriptor(), start.getAsLong());
        }
    }

    @Override
    public void close() {
        wanted.close();
        current.close();
    }
}
