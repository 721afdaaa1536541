package io.stackctl.node.docker.image;

import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineDescription;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.spec.StoredReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Protects images from power cuts, because the engine does not sync the layers that it unpacks. A marker file exists from before
 * a pull until the engine's disk is synced. An image whose marker an earlier daemon has left is removed and pulled again.
 */
public final class UnsyncedImages {
    private static final Logger LOG = LoggerFactory.getLogger(UnsyncedImages.class);
    private static final String NO_IMAGE = "";

    /** How long a repair waits for other transfers. One that waits for a rate limit can take hours, and has no lease to lose. */
    private static final Duration TRANSFERS_TIMEOUT = Duration.ofMinutes(5);

    private final ContainerRuntime runtime;
    private final Path directory;
    private final DiskSync disk;

    /** The content of each marker: the ID of the image that had the name before the pull, which is intact. */
    private final Map<Path, String> previousIds = new ConcurrentHashMap<>();

    private final Set<Path> interrupted = ConcurrentHashMap.newKeySet();

    /** Markers of images that could not be synced or replaced. They stay unchanged, so that the next daemon tries again. */
    private final Set<Path> retained = ConcurrentHashMap.newKeySet();

    /** Transfers share this lock. A repair takes it alone, because it releases their leases too. */
    private final ReadWriteLock leases = new ReentrantReadWriteLock();

    /** Syncs the file system that contains a path. */
    public interface DiskSync {
        void sync(Path path) throws IOException;
    }

    interface Transfer {
        void run() throws RuntimeFailure, InterruptedException;
    }

    UnsyncedImages(ContainerRuntime runtime, Path directory, DiskSync disk) {
        this.runtime = runtime;
        this.directory = directory;
        this.disk = disk;
        if (!Files.isDirectory(directory)) {
            return;
        }
        try (var markers = Files.newDirectoryStream(directory)) {
            for (Path marker : markers) {
                previousIds.put(marker, Files.readString(marker));
                interrupted.add(marker);
            }
        } catch (IOException failure) {
            LOG.warn("cannot read {}: {}", directory, failure.toString());
        }
    }

    boolean contains(String reference) throws RuntimeFailure {
        String previous = previousIds.get(marker(reference));
        return previous != null && !previous.equals(id(reference));
    }

    void fetch(String reference, Transfer transfer) throws RuntimeFailure, InterruptedException {
        Path marker = marker(reference);
        if (interrupted.contains(marker) && !removeDamaged(reference, transfer)) {
            retained.add(marker);
            interrupted.remove(marker);
            previousIds.remove(marker);
            return;
        }
        interrupted.remove(marker);
        String previous = id(reference);
        mark(marker, previous);
        try {
            fetchUnmarked(transfer);
            syncOrRetain(reference, previous);
        } finally {
            previousIds.remove(marker);
            unmark(marker);
        }
    }

    /** Runs a transfer without protecting its image, at a time when no repair is releasing leases. */
    void fetchUnmarked(Transfer transfer) throws RuntimeFailure, InterruptedException {
        leases.readLock().lockInterruptibly();
        try {
            transfer.run();
        } finally {
            leases.readLock().unlock();
        }
    }

    /** Returns false if the image cannot be replaced. It is then used as it is, because it is usually intact. */
    private boolean removeDamaged(String reference, Transfer transfer) throws RuntimeFailure, InterruptedException {
        try {
            // Gives damaged layers an image with which they can be removed, and shows that the source is available.
            fetchUnmarked(transfer);
            Optional<EngineImages> engine = runtime.images();
            if (engine.isEmpty()) {
                return true;
            }
            if (engine.get().leasesLayers()) {
                removeWithLeases(engine.get(), reference);
            } else {
                removeIfUnsynced(engine.get(), reference);
            }
            return true;
        } catch (RuntimeFailure failure) {
            if (id(reference).equals(NO_IMAGE)) {
                throw failure;
            }
            LOG.warn("cannot replace image {}, which may be damaged: {}", reference, failure.text());
            return false;
        }
    }

    /** Releases the leases first, so that the image is still there to use if that fails. */
    private void removeWithLeases(EngineImages engine, String reference) throws RuntimeFailure, InterruptedException {
        boolean alone = leases.writeLock().tryLock(TRANSFERS_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        try {
            if (!alone) {
                LOG.warn("repairing image {} while other pulls are running, which may make them fail", reference);
            }
            engine.releaseLeases();
            removeIfUnsynced(engine, reference);
        } finally {
            if (alone) {
                leases.writeLock().unlock();
            }
        }
    }

    private void removeIfUnsynced(EngineImages engine, String reference) throws RuntimeFailure {
        if (contains(reference)) {
            LOG.warn("replacing image {}, because the node stopped before it was on the disk", reference);
            engine.remove(StoredReference.inEngine(reference));
        }
    }

    private void syncOrRetain(String reference, String previous) throws RuntimeFailure {
        try {
            // An engine whose disk has failed may no longer find the image that it has just unpacked.
            if (previous.equals(NO_IMAGE) || !previous.equals(id(reference))) {
                syncEngine();
            }
        } catch (IOException failure) {
            retained.add(marker(reference));
            LOG.warn("cannot sync the engine's images: {}", failure.toString());
        } catch (RuntimeFailure failure) {
            retained.add(marker(reference));
            throw failure;
        }
    }

    private void syncEngine() throws RuntimeFailure, IOException {
        EngineDescription engine = runtime.describe();
        // A daemon in a container may not see the directory.
        Optional<Path> images =
                engine.imageDirectory().or(engine::rootDirectory).filter(Files::isDirectory);
        if (images.isPresent()) {
            disk.sync(images.get());
        }
    }

    private void mark(Path marker, String previous) {
        previousIds.put(marker, previous);
        if (retained.contains(marker)) {
            return;
        }
        try {
            DurableFiles.createPrivateDirectory(directory);
            DurableFiles.replace(marker, previous.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            LOG.warn("cannot write {}: {}", marker, failure.toString());
        }
    }

    private void unmark(Path marker) {
        try {
            if (!retained.contains(marker) && Files.deleteIfExists(marker)) {
                DurableFiles.syncDirectory(directory);
            }
        } catch (IOException failure) {
            LOG.warn("cannot delete {}: {}", marker, failure.toString());
        }
    }

    private String id(String reference) throws RuntimeFailure {
        return runtime.image(reference).map(LocalImage::id).orElse(NO_IMAGE);
    }

    private Path marker(String reference) {
        return directory.resolve(UUID.nameUUIDFromBytes(reference.getBytes(StandardCharsets.UTF_8))
                .toString());
    }
}
