package io.stackctl.cli.build;

import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.image.LocalEngine;
import io.stackctl.compose.model.ImageReference;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeoutException;

/**
 * The IDs of the images that this command has built. Another process on the same engine may move an image's usual name at any time,
 * so each build also gets a private name, which reveals its ID and protects it from a prune until {@link #close}.
 *
 * <p>{@code --iidfile} would not do: some builders write a digest there that the containerd image store does not accept as an ID.
 */
final class BuiltImages implements AutoCloseable {
    /** The top-level domain is reserved, so no registry can supply an image of this name. */
    private static final String PREFIX = "stackctl.invalid/";

    private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(30);

    private final LocalEngine engine;
    private final Map<String, String> idsByName = new HashMap<>();
    private final Set<String> privateNames = new CopyOnWriteArraySet<>();
    private final Interruption interruption;

    BuiltImages(LocalEngine engine) {
        this.engine = engine;
        this.interruption = new Interruption(this::removePrivateNames);
    }

    /** Returns a name for the result of one build. */
    String newPrivateName() {
        var name = PREFIX + "build:" + UUID.randomUUID();
        privateNames.add(name);
        return name;
    }

    /** Records that this command built the image {@code id} for the local name {@code name}. */
    void add(String name, String id) {
        idsByName.put(withTag(name), id);
    }

    Map<String, String> idsByName() {
        return Map.copyOf(idsByName);
    }

    Optional<String> id(String name) {
        return Optional.ofNullable(idsByName.get(withTag(name)));
    }

    /** An entry of {@code tags} may omit {@code latest}. */
    static String withTag(String name) {
        return ImageReference.parse(name).map(ImageReference::withTag).orElse(name);
    }

    /**
     * Returns the name by which another build refers to the image, because builders accept no ID. It depends only on the ID, since
     * some builders record it in the image that they build.
     */
    static String baseName(String id) {
        return PREFIX + "base:" + id.replace(ImageConfig.ALGORITHM, "");
    }

    /** Gives the image its {@link #baseName}. */
    void nameAsBase(String id) throws IOException, InterruptedException {
        privateNames.add(baseName(id));
        engine.tag(id, baseName(id));
    }

    private void removePrivateNames() {
        if (privateNames.isEmpty()) {
            return;
        }
        var arguments = new ArrayList<>(List.of("image", "rm", "--no-prune", "--"));
        arguments.addAll(privateNames);
        try {
            var _ = engine.command(arguments).run(REMOVAL_TIMEOUT, ImageConfig.MAX_BYTES);
        } catch (IOException | TimeoutException _) {
            // A name that remains costs only disk space, so it must not fail the deploy.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        removePrivateNames();
        interruption.close();
    }
}
