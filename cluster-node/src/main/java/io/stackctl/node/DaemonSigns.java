package io.stackctl.node;

import io.stackctl.node.member.NodeConfig;
import io.stackctl.node.metrics.Measured;
import io.stackctl.node.metrics.MetricsServer;
import io.stackctl.node.net.EventLoops;
import java.util.Map;
import java.util.Optional;

/** What a daemon lets others see of itself: metrics where they are asked for, and signs of life for its supervisor. */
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

    /** From now on the daemon is up. {@code environment}: of the process, in which its supervisor says where it listens. */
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
