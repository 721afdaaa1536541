package io.stackctl.node.docker.network;

import io.stackctl.node.docker.ResolverDefaults;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Determines the DNS settings for containers: the engine's {@code dns} settings, or else the host's. */
public final class EngineResolver {
    private final Path root;
    private Optional<EngineProcess> process = Optional.empty();
    private volatile List<InetAddress> servers = List.of();
    private volatile ResolverDefaults engineDefaults = ResolverDefaults.NONE;

    /** {@code root} is the root of the host's file system. */
    public EngineResolver(Path root) {
        this.root = root;
    }

    /** Reads the settings once per engine process, as the engine does. {@code info} is its {@code /info} response. */
    public synchronized void refresh(JsonNode info) {
        var dataRoot = info.path("DockerRootDir").asString("");
        if (dataRoot.isEmpty() || process.filter(EngineProcess::isRunning).isPresent()) {
            return;
        }
        process = EngineProcess.find(root.resolve("proc"), dataRoot);
        process.ifPresent(engine -> {
            servers = engine.setting("--dns", "dns").stream()
                    .flatMap(list -> Stream.of(list.split(",", -1)))
                    .flatMap(EngineResolver::address)
                    .toList();
            engineDefaults = new ResolverDefaults(
                    engine.setting("--dns-search", "dns-search"), engine.setting("--dns-opt", "dns-opts"));
        });
    }

    private static Stream<InetAddress> address(String text) {
        try {
            return Stream.of(InetAddress.ofLiteral(text.strip()));
        } catch (IllegalArgumentException invalid) {
            return Stream.empty();
        }
    }

    /** Whether the engine's process is known, runs, and installs firewall rules. */
    public synchronized boolean managesFirewall() {
        return process.filter(engine -> engine.isRunning() && engine.managesFirewall())
                .isPresent();
    }

    /** The engine's process as of the last {@link #refresh}; empty if it is not visible or has exited. */
    public synchronized Optional<EngineProcess> process() {
        return process.filter(EngineProcess::isRunning);
    }

    /** Returns only the servers configured in the engine. */
    public List<InetAddress> servers() {
        return servers;
    }

    public ResolverDefaults defaults() {
        return engineDefaults.or(ResolverDefaults.read(root.resolve("etc/resolv.conf")));
    }
}
