package io.stackctl.node.docker.image;

import io.stackctl.spec.ImageRegistry;
import io.stackctl.text.ImageName;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The address from which the engine would fetch an image's manifest.
 *
 * @param repository the repository's name within the registry, such as {@code library/postgres}
 */
record ManifestAddress(URI url, String repository) {
    private static final String HUB_HOST = "registry-1.docker.io";
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

    /**
     * Returns empty if the engine has its own route to the registry: a mirror, a proxy, or certificates and host settings.
     *
     * @param info the engine's system information
     * @param hostSettings the engine's {@code certs.d} directory
     */
    static Optional<ManifestAddress> of(String reference, JsonNode info, Path hostSettings) {
        var name = ImageName.parse(reference);
        var registry = ImageRegistry.of(reference);
        // The engine takes a first component with capitals for a host, but credentials are chosen as for Docker Hub.
        if (!name.isValid() || !name.domain().equals(ImageName.host(reference))) {
            return Optional.empty();
        }
        boolean isHub = registry.equals(ImageRegistry.HUB);
        var host = isHub ? HUB_HOST : registry;
        boolean isMirrored =
                isHub && !info.path("RegistryConfig").path("Mirrors").isEmpty();
        // The engine never uses its proxy for the loopback interface.
        boolean isProxied = usesProxy(info) && !isLoopback(host);
        if (isMirrored || isProxied || isRootless(info) || hasSettings(hostSettings, registry, host)) {
            return Optional.empty();
        }
        var repository = isHub && !name.path().contains("/") ? "library/" + name.path() : name.path();
        // The engine also accepts plain HTTP from a registry on the loopback interface.
        var scheme = isLoopback(host) ? "http" : "https";
        try {
            var url = URI.create(scheme + "://" + host + "/v2/" + repository + "/manifests/" + name.version());
            return Optional.of(new ManifestAddress(url, repository));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Credentials are sent to a token server only over TLS, or if it and the registry are both on this host. */
    boolean allowsTokenServer(URI realm) {
        return "https".equals(realm.getScheme())
                || ("http".equals(realm.getScheme())
                        && isLoopback(url.getAuthority())
                        && isLoopback(String.valueOf(realm.getAuthority())));
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.matcher(host).matches();
    }

    private static boolean usesProxy(JsonNode info) {
        return !info.path("HttpProxy").asString("").isEmpty()
                || !info.path("HttpsProxy").asString("").isEmpty();
    }

    /** A rootless engine has its settings in a home directory, and its own loopback interface. */
    private static boolean isRootless(JsonNode info) {
        return info.path("SecurityOptions")
                .valueStream()
                .anyMatch(option -> option.asString("").equals("name=rootless"));
    }

    /** The containerd image store also reads {@code _default}, and writes a port as {@code _5000_}. */
    private static boolean hasSettings(Path hostSettings, String registry, String host) {
        return Stream.of(registry, host, host.replaceFirst(":(\\d+)$", "_$1_"), "_default")
                .anyMatch(directory -> !Files.notExists(hostSettings.resolve(directory)));
    }
}
