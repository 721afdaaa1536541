package io.stackctl.node;

import io.grpc.ManagedChannel;
import io.stackctl.node.control.access.CallAuthorizer;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.DockerRuntime;
import io.stackctl.node.engineapi.ApiState;
import io.stackctl.node.engineapi.EngineApi;
import io.stackctl.node.engineapi.RemoteEngineApi;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.CurrentMembership;
import io.stackctl.node.member.Membership;
import io.stackctl.node.member.api.DaemonService;
import io.stackctl.node.member.api.MembershipOperations;
import io.stackctl.node.member.api.RemoteDaemonService;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.socket.LocalServer;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.supervision.DaemonMetricsSource;
import io.stackctl.node.supervision.DaemonMonitoring;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The daemon of a node: wires its membership to the local socket, the Docker Engine API and monitoring. */
public final class NodeDaemon implements AutoCloseable {
    /** Number of event loop threads, shared by all sockets of the daemon. */
    private static final int EVENT_LOOP_THREADS = 2;

    private static final Logger LOG = LoggerFactory.getLogger(NodeDaemon.class);

    private final NodeConfig config;
    private final EventLoops loops;
    private final CurrentMembership current;
    private final MembershipOperations operations;
    private final LocalServer server;
    private final Optional<EngineApi> api;
    private final DaemonMonitoring monitoring;

    private NodeDaemon(
            NodeConfig config, Function<Owner, ContainerRuntime> engines, BackupPauses pauses, FatalExit fatal)
            throws StoreException {
        this.config = config;
        var keys = DataKeys.load(config.dataDirectory().resolve(Membership.RAFT));
        this.loops = EventLoops.start(EVENT_LOOP_THREADS);
        this.current = new CurrentMembership(config, engines, keys, loops, this::dial, this::serveRemotely, fatal);
        this.operations = new MembershipOperations(config, engines, keys, loops, this::dial, current);
        this.server = LocalServer.start(
                config.socket(),
                loops,
                CallAuthorizer.guard(new DaemonService(operations, config.dataDirectory())),
                current.services());
        this.api = new ApiState(current.ready(), current::get, current::locked, current.departures()::problem)
                .serve(config, loops, server, pauses);
        this.monitoring = DaemonMonitoring.start(config, loops, new DaemonMetricsSource(loops, current));
    }

    /** Starts the daemon. If the node belongs to a cluster, it resumes its membership. */
    public static NodeDaemon start(NodeConfig config, FatalExit fatal) throws StoreException {
        var pauses = new BackupPauses();
        return start(config, owner -> new DockerRuntime(URI.create(config.engine()), owner, pauses), pauses, fatal);
    }

    /**
     * Starts the daemon with a custom container runtime.
     *
     * @param engines creates the connection to this node's Docker Engine, once for each cluster that the node joins
     */
    public static NodeDaemon start(NodeConfig config, Function<Owner, ContainerRuntime> engines, FatalExit fatal)
            throws StoreException {
        return start(config, engines, new BackupPauses(), fatal);
    }

    private static NodeDaemon start(
            NodeConfig config, Function<Owner, ContainerRuntime> engines, BackupPauses pauses, FatalExit fatal)
            throws StoreException {
        var daemon = new NodeDaemon(config, engines, pauses, fatal);
        try {
            daemon.current.resume();
            LOG.info("listening on {}", config.socket());
            return daemon;
        } catch (StoreException | RuntimeException e) {
            try {
                daemon.close();
            } catch (RuntimeException cleanup) {
                // A failed cleanup must not hide why the start failed.
                e.addSuppressed(cleanup);
            }
            throw e;
        }
    }

    DaemonMonitoring monitoring() {
        return monitoring;
    }

    private ManagedChannel dial() {
        return server.dial();
    }

    /** Registers the daemon service and the Docker Engine API that a manager serves to remote clients. */
    private void serveRemotely(Membership manager) {
        manager.serveToOperators(new RemoteDaemonService(operations));
        RemoteEngineApi.serve(config, manager, api);
    }

    /** Hands over the node's work and closes, because the host is shutting down. {@link #close} alone stops no task. */
    public void closeForHostShutdown() {
        LOG.info("the host is shutting down");
        try {
            Optional<Membership> member = current.get();
            if (member.isPresent()) {
                member.get().handOverForShutdown(monitoring::extendStopTimeout);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
    }

    @Override
    public void close() {
        monitoring.close();
        api.ifPresent(EngineApi::close);
        current.close();
        server.close();
        loops.close();
    }
}
