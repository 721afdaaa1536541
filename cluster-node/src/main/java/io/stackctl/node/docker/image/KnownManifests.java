package io.stackctl.node.docker.image;

import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLimits;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import tools.jackson.databind.JsonNode;

/**
 * Saves the engine from fetching a manifest again, which a registry counts as a pull. The engine's last answer is
 * reused only if the registry confirms its digest now, and to the caller's credentials. Thread-safe.
 */
public final class KnownManifests {
    private static final Path HOST_SETTINGS = Path.of("/etc/docker/certs.d");

    private final EngineHttp engine;
    private final ManifestHead head = new ManifestHead(System.getenv());
    private final SequencedMap<String, RegistryImage> byReference = new LinkedHashMap<>();

    public KnownManifests(EngineHttp engine) {
        this.engine = engine;
    }

    /** Returns the image if the reference still names the remembered one. Otherwise, the engine has to look it up. */
    public Optional<RegistryImage> confirm(String reference, Optional<RegistryLogin> login, Duration timeout) {
        var known = find(reference);
        if (known.isEmpty()) {
            return known;
        }
        var limit = Collections.min(List.of(timeout, RegistryLimits.HEAD_TIMEOUT));
        var digest = engineInfo()
                .flatMap(info -> ManifestAddress.of(reference, info, HOST_SETTINGS))
                .flatMap(manifest -> head.digest(manifest, login, limit));
        return known.filter(image -> digest.equals(Optional.of(image.digest())));
    }

    /** Asks each time, because the engine reloads its mirrors without a restart. */
    private Optional<JsonNode> engineInfo() {
        try {
            return Optional.of(engine.call(EngineCall.get("info").withTimeout(EngineLimits.DESCRIBE_TIMEOUT)));
        } catch (RuntimeFailure _) {
            return Optional.empty();
        }
    }

    public synchronized void remember(String reference, RegistryImage image) {
        byReference.putLast(reference, image);
        if (byReference.size() > RegistryLimits.MAX_CACHED_LOOKUPS) {
            byReference.pollFirstEntry();
        }
    }

    private synchronized Optional<RegistryImage> find(String reference) {
        return Optional.ofNullable(byReference.get(reference));
    }
}
