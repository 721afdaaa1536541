package io.stackctl.node;

import io.stackctl.node.agent.LocalState;
import io.stackctl.node.dataplane.StandbyDns;
import io.stackctl.node.dataplane.StandbyPorts;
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
import io.stackctl.wire.process.Program;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** {@code stackd --keep-dns COMMAND}: keeps container DNS and published ports available from the node's saved state while a command restarts the daemon. */
final class KeepDns {
    static final String OPTION = "--keep-dns";

    /** How often the saved state is read. The daemon keeps changing it before and after its restart. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * How long to wait, after the command has exited, for the daemon to serve DNS. A longer wait is pointless, because
     * by then the managers consider the node's tasks lost.
     */
    private static final Duration DAEMON_TIMEOUT = Duration.ofSeconds(60);

    /** Time for the daemon to finish the queries and requests that it received before this process took over. */
    private static final Duration HANDOVER_DELAY = Duration.ofMillis(500);

    private final Program command;
    private Optional<Process> process = Optional.empty();

    KeepDns(List<String> command) {
        this.command = new Program(command).inheritStreams();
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
                var standby = new StandbyDns(server);
                var ports = new StandbyPorts(identity.node(), DataFiles.routingMode(config.dataDirectory()))) {
            // Loads the engine's upstream resolvers.
            var _ = engine.resolverDefaults();
            var deadline = Deadline.after(DAEMON_TIMEOUT);
            while (!deadline.hasExpired()) {
                var state = disk.read(identity.node())
                        .orElseThrow(() -> new IOException("the node has no saved state"))
                        .nodeState();
                standby.serve(state);
                ports.serve(state);
                if (process.isEmpty()) {
                    Thread.sleep(HANDOVER_DELAY);
                }
                if (ensureStarted().isAlive()) {
                    deadline = Deadline.after(DAEMON_TIMEOUT);
                } else if (standby.daemonListens() && ports.daemonListens()) {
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
