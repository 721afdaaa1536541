package io.stackctl.node.image.agent;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.Images;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.StoredReference;
import io.stackctl.wire.proto.ImageNamesMessage;
import io.stackctl.wire.proto.ImageSourceGrpc;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads the images that the managers store into this node's engine, and removes unused ones. They are recognized by
 * their names, and no other image is ever removed.
 */
public final class LoadedImages implements Images.Loader, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LoadedImages.class);

    private final NodeId node;
    private final Supplier<? extends Channel> manager;
    private final EngineImages engine;
    private final Thread collector = Thread.ofVirtual().name("image-collector").unstarted(this::runCleanupLoop);
    private final Set<Thread> loadingThreads = ConcurrentHashMap.newKeySet();

    /** The engine's names of the loaded images, oldest first. Guarded by its own monitor. */
    private final SequencedSet<String> names = new LinkedHashSet<>();

    private volatile boolean listed;

    public LoadedImages(NodeId node, Supplier<? extends Channel> manager, EngineImages engine) {
        this.node = node;
        this.manager = manager;
        this.engine = engine;
    }

    public void start() {
        collector.start();
    }

    @Override
    public void load(StoredReference reference) throws RuntimeFailure, InterruptedException {
        loadingThreads.add(Thread.currentThread());
        try {
            var download = new ImageDownload(manager, node, reference.text());
            var image = download.describe();
            var name = reference.engineName();
            try {
                if (!engine.tag(image.config().digest(), name)) {
                    load(new ImageArchive(name, image, sharedLayers(image), download::copy));
                }
            } finally {
                synchronized (names) {
                    names.addLast(name);
                }
            }
        } finally {
            loadingThreads.remove(Thread.currentThread());
        }
    }

    private void load(ImageArchive archive) throws RuntimeFailure, InterruptedException {
        try {
            engine.load(archive);
            LOG.info(
                    "loaded image {}: {} of {} layers were downloaded",
                    archive.name(),
                    archive.image().layers().size() - archive.omittedLayers(),
                    archive.image().layers().size());
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            // The containerd image store keeps the name of an image that it could not unpack, so remove the name.
            engine.remove(archive.name());
            if (archive.omittedLayers() == 0) {
                throw failure;
            }
            LOG.debug("loading image {} again with all its layers: {}", archive.name(), failure.text());
            load(new ImageArchive(archive.name(), archive.image(), 0, archive.source()));
        }
    }

    /** Returns how many bottom layers the image shares with one that was loaded earlier. */
    private int sharedLayers(StoredImage.Variant image) throws RuntimeFailure {
        var wanted = image.layers().stream().map(StoredImage.Blob::digest).toList();
        int maxShared = 0;
        for (var name : loadedNames().reversed().stream()
                .limit(LoadLimits.MAX_COMPARED_IMAGES)
                .toList()) {
            var present = engine.layers(name);
            int shared = 0;
            while (shared < Math.min(wanted.size(), present.size())
                    && wanted.get(shared).equals(present.get(shared))) {
                shared++;
            }
            maxShared = Math.max(maxShared, shared);
        }
        return maxShared;
    }

    private List<String> loadedNames() throws RuntimeFailure {
        var found = listed
                ? List.<String>of()
                : engine.names().stream().filter(StoredReference::isEngineName).toList();
        synchronized (names) {
            found.forEach(names::addFirst);
            listed = true;
            return new ArrayList<>(names);
        }
    }

    private void runCleanupLoop() {
        try {
            while (true) {
                TimeUnit.NANOSECONDS.sleep(LoadLimits.CLEANUP_INTERVAL.toNanos());
                try {
                    removeUnused();
                } catch (RuntimeFailure | StatusException failure) {
                    LOG.debug("cannot remove unused images: {}", failure.getMessage());
                }
            }
        } catch (InterruptedException _) {
            // The daemon is stopping.
        }
    }

    /** Removes the loaded images that no retained revision uses. */
    void removeUnused() throws RuntimeFailure, StatusException {
        var loaded = loadedNames();
        if (loaded.isEmpty()) {
            return;
        }
        var unused = ImageSourceGrpc.newBlockingV2Stub(manager.get())
                .withDeadlineAfter(LoadLimits.RESPONSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                .findUnusedImages(
                        ImageNamesMessage.newBuilder().addAllNames(loaded).build());
        for (var name : unused.getNamesList()) {
            if (loaded.contains(name)) {
                remove(name);
            }
        }
    }

    private void remove(String name) {
        synchronized (names) {
            names.remove(name);
        }
        try {
            engine.remove(name);
            LOG.info("removed image {}, which no revision uses", name);
        } catch (RuntimeFailure failure) {
            LOG.debug("cannot remove image {} yet: {}", name, failure.text());
            synchronized (names) {
                names.addFirst(name);
            }
        }
    }

    @Override
    public void close() {
        loadingThreads.forEach(Thread::interrupt);
        Threads.interruptAndJoin(List.of(collector), Limits.CLOSE_TIMEOUT);
    }
}
