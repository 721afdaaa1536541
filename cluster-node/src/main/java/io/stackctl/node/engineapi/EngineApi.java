package io.stackctl.node.engineapi;

import io.grpc.ManagedChannel;
import io.stackctl.node.docker.engine.BackupPauses;
import io.stackctl.node.docker.engine.LocalEngine;
import io.stackctl.node.engineapi.calls.ControlChanges;
import io.stackctl.node.engineapi.calls.ControlCluster;
import io.stackctl.node.engineapi.calls.ControlLogs;
import io.stackctl.node.engineapi.calls.ControlSwarm;
import io.stackctl.node.engineapi.calls.DaemonState;
import io.stackctl.node.engineapi.http.ApiServer;
import io.stackctl.node.engineapi.http.EngineAddress;
import io.stackctl.node.engineapi.http.RemoteApiPort;
import io.stackctl.node.engineapi.swarm.SwarmEndpoints;
import io.stackctl.node.io.EventLoops;
import io.stackctl.node.socket.LocalServer;
import io.stackctl.node.trust.DockerApiGate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;

/** This node's Docker Engine API. Contains only wiring. */
public final class EngineApi implements AutoCloseable {
    private final ManagedChannel control;
    private final LocalEngine engine;
    private final ApiServer server;

    private EngineApi(ManagedChannel control, LocalEngine engine, ApiServer server) {
        this.control = control;
        this.engine = engine;
        this.server = server;
    }

    /**
     * Starts listening on the socket.
     *
     * @param engine the address of this node's Docker Engine
     * @param services this node's own gRPC services
     */
    public static EngineApi start(
            Path socket, EventLoops loops, String engine, LocalServer services, DaemonState daemon, BackupPauses pauses)
            throws IOException {
        var local = new LocalEngine(URI.create(engine));
        Thread.ofVirtual().name("engine-version").start(local::rememberVersion);
        var control = services.dialInProcess();
        var endpoints = new SwarmEndpoints(
                new ControlCluster(daemon, control),
                new ControlChanges(services.direct()),
                new ControlSwarm(control),
                new ControlLogs(control),
                local,
                pauses);
        try {
            return new EngineApi(control, local, ApiServer.start(socket, loops, new EngineAddress(engine), endpoints));
        } catch (IOException e) {
            control.shutdownNow();
            local.close();
            throw e;
        }
    }

    /** Serves the same API to remote clients. */
    public RemoteApiPort listen(InetSocketAddress address, DockerApiGate gate) throws IOException {
        return server.listen(address, gate);
    }

    @Override
    public void close() {
        server.close();
        control.shutdownNow();
        engine.close();
    }
}
