package io.stackctl.node.supervision;

import io.stackctl.node.io.EventLoops;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.metrics.MetricsServer;
import io.stackctl.node.metrics.MetricsSource;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Exposes the daemon's health: the metrics endpoint, if configured, and watchdog notifications for the supervisor. */
public final class DaemonMonitoring implements AutoCloseable {
    private final EventLoops loops;
    private final MetricsSource daemon;
    private final Optional<MetricsServer> metrics;
    private volatile Optional<SystemdNotifier> supervisor = Optional.empty();

    private DaemonMonitoring(EventLoops loops, MetricsSource daemon, Optional<MetricsServer> metrics) {
        this.loops = loops;
        this.daemon = daemon;
        this.metrics = metrics;
    }

    public static DaemonMonitoring start(NodeConfig config, EventLoops loops, MetricsSource daemon) {
        return new DaemonMonitoring(
                loops, daemon, config.metrics().map(address -> MetricsServer.start(address, daemon)));
    }

    /**
     * Notifies the supervisor that the daemon is ready.
     *
     * @param environment the process environment, which names the supervisor's socket
     */
    public void notifyReady(Map<String, String> environment) {
        supervisor = SystemdNotifier.start(environment, loops, daemon::alive);
    }

    /** Asks the supervisor to wait that much longer than usual for the daemon to exit. */
    public void extendStopTimeout(Duration extra) {
        supervisor.ifPresent(systemd -> systemd.extendStopTimeout(extra));
    }

    public MetricsSource metricsSource() {
        return daemon;
    }

    @Override
    public void close() {
        supervisor.ifPresent(SystemdNotifier::close);
        metrics.ifPresent(MetricsServer::close);
    }
}
