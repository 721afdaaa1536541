package io.stackctl.node;

import io.stackctl.node.agent.LocalState;
import io.stackctl.node.dataplane.StandbyDns;
import io.stackctl.node.dataplane.dns.DnsServer;
import io.stackctl.node.dataplane.dns.DnsSettings;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.DataFiles;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** {@code stackd --keep-dns COMMAND}: serves container DNS from the node's saved state while a command restarts the daemon. */
final class KeepDns {
    static final String OPTION = "--keep-dns";

    /** How often the saved state is read. The daemon keeps changing it before and after its restart. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * How long to wait, after the command has exited, for the daemon to serve DNS. A longer wait is pointless, because
     * by then the managers consider the node's tasks lost.
     */
    private static final Duration DAEMON_TIMEOUT = Duration.ofSeconds(60);

    private final ProcessBuilder command;
    private Optional<Process> process = Optional.empty();

    KeepDns(List<String> command) {
        this.command = new ProcessBuilder(command).inheritIO();
    }

    /** Returns the command's exit code. The command also runs if DNS cannot be served. */
    int run(NodeConfig config) throws IOException, InterruptedException {
        try {
            serve(config);
        } catch (IOException | StoreException | RuntimeFailure failure) {
            System.err.println("stackd: not serving container DNS: " + failure.getMessage());
        }
        return ensureStarted().waitFor();
    }

    private void serve(NodeConfig config) throws IOException, StoreException, RuntimeFailure, InterruptedException {
        var identity = NodeIdentity.read(config.dataDirectory())
                .orElseThrow(() -> new IOException("there is no node in " + config.dataDirectory()));
        var disk = new LocalState(DataFiles.desiredState(config.dataDirectory()));
        try (var loops = EventLoops.start(1);
                var engine =
                        new DockerRuntime(URI.create(config.engine()), new Owner(identity.cluster(), identity.node()));
                var server =
                        new DnsServer(loops, DnsSettings.standard(Path.of("/etc/resolv.conf")), engine::nameServers);
                var standby = new StandbyDns(server)) {
            // Loads the engine's upstream resolvers.
            var _ = engine.resolverDefaults();
            long lastRunning = System.nanoTime();
            while (System.nanoTime() - lastRunning < DAEMON_TIMEOUT.toNanos()) {
                standby.serve(disk.read(identity.node())
                        .orElseThrow(() -> new IOException("the node has no saved state"))
                        .nodeState());
                if (ensureStarted().isAlive()) {
                    lastRunning = System.nanoTime();
                } else if (standby.daemonListens()) {
                    break;
                }
                TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL.toNanos());
            }
            standby.drain();
        }
    }

    private Process ensureStarted() throws IOException {
        if (process.isEmpty()) {
            process = Optional.of(command.start());
        }
        return process.orElseThrow();
    }
}
