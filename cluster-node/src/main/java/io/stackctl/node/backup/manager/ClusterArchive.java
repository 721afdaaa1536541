package io.stackctl.node.backup.manager;

import io.grpc.StatusException;
import io.stackctl.backup.BackupSnapshot;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.store.BackupFile;
import io.stackctl.node.store.BackupLabel;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.Passphrase;
import io.stackctl.node.volume.manager.AbortCheck;
import io.stackctl.node.volume.manager.Refusals;
import io.stackctl.wire.retry.Deadline;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Saves the cluster state and the stored images as one snapshot. The state is saved in the encrypted file format of
 * {@code cluster backup}, so the nodes' repository key cannot decrypt it.
 *
 * @param images this manager's directory of image layers; empty if the manager has no data directory
 * @param lastKey kept because deriving it takes about as long as restic's incremental backup
 */
record ClusterArchive(NodeId self, Optional<Path> images, AtomicReference<Optional<BackupFile.Key>> lastKey) {
    static final String STATE_FILE = BackupSnapshot.path(Subject.of(Kind.CLUSTER));

    /** An upload renames these files, which would fail a concurrent backup. */
    private static final String UNFINISHED_LAYERS = "?".repeat(64) + ".partial";

    ClusterArchive(NodeId self, Optional<Path> images) {
        this(self, images, new AtomicReference<>(Optional.empty()));
    }

    static List<StoredImage.Blob> blobs(ClusterState state) {
        return state.images()
                .values()
                .flatMap(image -> image.blobs().stream())
                .distinct()
                .toList();
    }

    /** The names of the images that have a layer missing from the directory. */
    static List<String> incompleteImages(ClusterState state, Path directory) {
        return state.images()
                .values()
                .filter(image -> image.blobs().stream()
                        .anyMatch(blob ->
                                !Files.isRegularFile(directory.resolve(blob.digest()), LinkOption.NOFOLLOW_LINKS)))
                .map(StoredImage::name)
                .distinct()
                .toList();
    }

    private BackupFile.Key key(Passphrase passphrase) {
        var key = lastKey.get().filter(last -> last.isFor(passphrase)).orElseGet(() -> new BackupFile.Key(passphrase));
        lastKey.set(Optional.of(key));
        return key;
    }

    void save(Supplier<ClusterState> current, OpenRepository repository, List<String> tags, AbortCheck guard)
            throws StatusException, InterruptedException {
        var layers = images.orElseThrow(() -> Refusals.refused("this manager has no data directory"))
                .toAbsolutePath();
        SortedSet<String> missing = saveOnce(awaitLayers(current, layers, guard), layers, repository, tags, guard);
        if (!missing.isEmpty() && incompleteImages(current.get(), layers).isEmpty()) {
            // Meanwhile the layer has arrived, or an upload has replaced its image.
            missing = saveOnce(current.get(), layers, repository, tags, guard);
        }
        if (!missing.isEmpty()) {
            throw Refusals.refused(
                    "the state was saved without image " + missing.first()
                            + ", because one of its layers is missing on the leader; push or remove the image if this persists");
        }
    }

    /** Returns the state once this manager has the layers of its images, or after a timeout. */
    private static ClusterState awaitLayers(Supplier<ClusterState> current, Path layers, AbortCheck guard)
            throws StatusException, InterruptedException {
        var deadline = Deadline.after(BackupLimits.LAYER_TIMEOUT);
        ClusterState state = current.get();
        while (!incompleteImages(state, layers).isEmpty() && !deadline.hasExpired()) {
            guard.check();
            TimeUnit.NANOSECONDS.sleep(BackupLimits.POLL_INTERVAL.toNanos());
            state = current.get();
        }
        return state;
    }

    /** Returns the names of the images that the snapshot may lack. */
    private SortedSet<String> saveOnce(
            ClusterState state, Path layers, OpenRepository repository, List<String> tags, AbortCheck guard)
            throws StatusException, InterruptedException {
        // Backups to several repositories run at once, so each has a directory. Restic saves ../NAME as /NAME.
        Path directory = layers.resolveSibling("backup-to-" + repository.name());
        Path file = directory.resolve(STATE_FILE);
        var now = Instant.now();
        var missing = new TreeSet<>(incompleteImages(state, layers));
        repository.use(guard, restic -> {
            try {
                DurableFiles.createPrivateDirectory(layers);
                DurableFiles.createPrivateDirectory(directory);
                try (var output = Files.newOutputStream(file)) {
                    BackupFile.write(output, state, BackupLabel.of(state, self, now), key(repository.passphrase()));
                }
                long size = Files.size(file)
                        + blobs(state).stream()
                                .mapToLong(StoredImage.Blob::size)
                                .sum();
                var _ = restic.excluding(UNFINISHED_LAYERS)
                        .backupChanged(
                                directory,
                                List.of(STATE_FILE, "../" + layers.getFileName()),
                                Stream.concat(
                                                tags.stream(),
                                                Stream.of(
                                                        BackupSnapshot.tag(BackupSnapshot.TIME, now),
                                                        BackupSnapshot.tag(BackupSnapshot.SIZE, size)))
                                        .toList());
            } finally {
                DurableFiles.remove(directory);
            }
        });
        // Check again, because a layer can be garbage-collected during the upload.
        missing.addAll(incompleteImages(state, layers));
        return missing;
    }
}
