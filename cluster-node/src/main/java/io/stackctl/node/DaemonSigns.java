package io.stackctl.node;

import io.stackctl.node.member.NodeConfig;
import io.stackctl.node.metrics.Measured;
import io.stackctl.node.metrics.MetricsServer;
import io.stackctl.node.net.EventLoops;
import java.util.Map;
import java.util.Optional;

/** Exposes the daemon's health: the metrics endpoint, if configured, and watchdog notifications for the supervisor. */
final class DaemonSigns implements AutoCloseable {
    private final EventLoops loops;
    private final Measured daemon;
    private final Optional<MetricsServer> metrics;
    private volatile Optional<Supervisor> supervisor = Optional.empty();

    private DaemonSigns(EventLoops loops, Measured daemon, Optional<MetricsServer> metrics) {
        this.loops = loops;
        this.daemon = daemon;
        this.metrics = metrics;
    }

    static DaemonSigns start(NodeConfig config, EventLoops loops, Measured daemon) {
        return new DaemonSigns(loops, daemon, config.metrics().map(address -> MetricsServer.start(address, daemon)));
    }

    /**
     * Notifies the supervisor that the daemon is ready.
     *
     * @param environment the process environment, which names the supervisor's socket
     */
    void up(Map<String, String> environment) {
        supervisor = Supervisor.told(environment, loops, daemon::alive);
    }

    Measured measured() {
        return daemon;
    }

    @Override
    public void close() {
        supervisor.ifPresent(Supervisor::close);
        metrics.ifPresent(MetricsServer::close);
    }
}
