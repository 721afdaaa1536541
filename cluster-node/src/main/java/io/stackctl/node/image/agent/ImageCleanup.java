package io.stackctl.node.image.agent;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.stackctl.node.agent.thread.Threads;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.LocalImage;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.node.docker.image.PulledImages;
import io.stackctl.node.limits.Limits;
import io.stackctl.spec.StoredReference;
import io.stackctl.text.ImageName;
import io.stackctl.wire.proto.ImageNamesMessage;
import io.stackctl.wire.proto.ImageSourceGrpc;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Frees disk space by removing the images that this node pulled and that no retained revision uses, oldest first. */
public final class ImageCleanup implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ImageCleanup.class);

    private final ContainerRuntime runtime;
    private final EngineImages engine;
    private final PulledImages pulled;
    private final UsedImages used;
    private final BooleanSupplier cleanupNeeded;
    private final Thread thread = Thread.ofVirtual().name("image-cleanup").unstarted(this::run);

    /**
     * Returns the image references in the cluster's retained specs that either name one of these repositories or are
     * image IDs.
     */
    public interface UsedImages {
        List<String> find(List<String> repositories) throws StatusException;

        static UsedImages from(Supplier<? extends Channel> manager) {
            return repositories -> ImageSourceGrpc.newBlockingV2Stub(manager.get())
                    .withDeadlineAfter(LoadLimits.RESPONSE_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                    .listUsedImages(ImageNamesMessage.newBuilder()
                            .addAllNames(repositories)
                            .build())
                    .getNamesList();
        }
    }

    /** {@code cleanupNeeded} tells whether the cluster allows the cleanup and the engine's disk is low on space. It may block. */
    public ImageCleanup(
            ContainerRuntime runtime,
            EngineImages engine,
            PulledImages pulled,
            UsedImages used,
            BooleanSupplier cleanupNeeded) {
        this.runtime = runtime;
        this.engine = engine;
        this.pulled = pulled;
        this.used = used;
        this.cleanupNeeded = cleanupNeeded;
    }

    public void start() {
        thread.start();
    }

    private void run() {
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

    /** Removes images until there is enough space. Without a response from a manager, it removes nothing. */
    public void removeUnused() throws RuntimeFailure, StatusException {
        var entries = pulled.all();
        if (entries.isEmpty() || !cleanupNeeded.getAsBoolean()) {
            return;
        }
        var repositories = entries.stream()
                .map(entry -> ImageUsers.repository(entry.reference()))
                .distinct()
                .toList();
        // Compared by ID, because specs can name one image by several tags, digests and spellings.
        var usedIds = new HashSet<String>();
        for (var reference : used.find(repositories)) {
            id(reference).ifPresent(usedIds::add);
        }
        var references = entries.stream()
                .filter(entry -> !usedIds.contains(entry.id()))
                .collect(Collectors.groupingBy(
                        PulledImages.Entry::id,
                        LinkedHashMap::new,
                        Collectors.mapping(PulledImages.Entry::reference, Collectors.toList())));
        for (var image : references.entrySet()) {
            if (remove(image.getKey(), image.getValue()) && !cleanupNeeded.getAsBoolean()) {
                return;
            }
        }
    }

    private Optional<String> id(String reference) throws RuntimeFailure {
        try {
            return runtime.image(reference).map(LocalImage::id);
        } catch (RuntimeFailure failure) {
            // An invalid reference in one spec must not stop the cleanup.
            if (failure.kind() == RuntimeFailure.Kind.REFUSED) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    /**
     * Returns false if the image stays, because it has a tag that the daemon did not pull, or the engine has a
     * container of it.
     */
    private boolean remove(String id, List<String> references) throws RuntimeFailure {
        var pulledTags = references.stream()
                .filter(reference -> !reference.contains("@"))
                .map(StoredReference::normalize)
                .toList();
        if (!engine.tags(id).stream().map(StoredReference::normalize).allMatch(pulledTags::contains)) {
            return false;
        }
        try {
            boolean removedByName = false;
            for (var reference : references) {
                if (id(reference).equals(Optional.of(id))) {
                    var name = ImageName.parse(reference);
                    engine.remove(name.repository() + (reference.contains("@") ? "@" : ":") + name.version());
                    removedByName = true;
                }
            }
            if (!removedByName) {
                // Its tag has moved to a newer image, so remove it by ID.
                engine.remove(id);
            }
        } catch (RuntimeFailure failure) {
            if (failure.unreachable()) {
                throw failure;
            }
            LOG.debug("cannot remove image {} yet: {}", references.getFirst(), failure.text());
            return false;
        }
        pulled.forget(id);
        LOG.info("removed image {} to free disk space: no retained revision uses it", references.getFirst());
        return true;
    }

    @Override
    public void close() {
        Threads.interruptAndJoin(List.of(thread), Limits.CLOSE_TIMEOUT);
    }
}
