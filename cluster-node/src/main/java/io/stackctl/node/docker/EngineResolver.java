package io.stackctl.node.docker;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** How the engine would have its containers look up names: by its own {@code dns} settings, else by the host's. */
final class EngineResolver {
    private final Path root;
    private Optional<EngineProcess> process = Optional.empty();
    private volatile List<InetAddress> servers = List.of();
    private volatile ResolverDefaults own = ResolverDefaults.NONE;

    /** {@code root}: of the machine's files. */
    EngineResolver(Path root) {
        this.root = root;
    }

    /** Reads the settings once in each life of the engine, as that does. {@code info}: what it says of itself. */
    synchronized void look(JsonNode info) {
        var dataRoot = info.path("DockerRootDir").asString("");
        if (dataRoot.isEmpty() || process.filter(EngineProcess::runs).isPresent()) {
            return;
        }
        process = EngineProcess.find(root.resolve("proc"), dataRoot);
        process.ifPresent(engine -> {
            servers = engine.setting("--dns", "dns").stream()
                    .flatMap(list -> Stream.of(list.split(",", -1)))
                    .flatMap(EngineResolver::address)
                    .toList();
            own = new ResolverDefaults(
                    engine.setting("--dns-search", "dns-search"), engine.setting("--dns-opt", "dns-opts"));
        });
    }

    private static Stream<InetAddress> address(String text) {
        try {
            return Stream.of(InetAddress.ofLiteral(text.strip()));
        } catch (IllegalArgumentException none) {
            return Stream.empty();
        }
    }

    /** The engine's own alone. */
    List<InetAddress> servers() {
        return servers;
    }

    ResolverDefaults defaults() {
        return own.or(ResolverDefaults.read(root.resolve("etc/resolv.conf")));
    }
}
