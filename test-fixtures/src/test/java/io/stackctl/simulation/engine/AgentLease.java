package io.stackctl.simulation.engine;

import io.stackctl.spec.Lease;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;

/*
 * Without faults no node is ever disconnected, so heartbeats are skipped and a connected agent's lease counts as always
 * renewed.
 */
/** Tracks an agent's leases on its own, slightly skewed clock. */
public final class AgentLease {
    private static final Duration HEARTBEAT = Duration.ofSeconds(1);
    private static final Duration STOP_GRACE = Duration.ofSeconds(10);

    private final World world;
    private final Agent agent;
    private final double rate;
    private Instant renewed = Instant.EPOCH;
    private boolean beats;

    AgentLease(World world, Agent agent) {
        this.world = world;
        this.agent = agent;
        // Derived from the node's name, so that leases do not change the simulation's random sequence.
        this.rate = 0.96 + 0.02 * Math.floorMod(agent.node().value().hashCode(), 5);
    }

    /** Called when faults begin. From then on, only heartbeats renew the lease. */
    public void begin() {
        renewed = world.now;
        world.leader.recordContact(agent.node());
        agent.containers.values().forEach(this::watch);
        beat();
    }

    /** Starts the leases of a node that is disconnected while there are no other faults. */
    void beforeCut() {
        if (calm()
                && agent.up()
                && agent.containers.values().stream().anyMatch(container -> container.lease.isPresent())) {
            begin();
        }
    }

    private void beat() {
        if (beats) {
            return;
        }
        beats = true;
        world.after(HEARTBEAT, () -> {
            beats = false;
            if (calm() || world.agents.get(agent.node()) != agent) {
                return;
            }
            if (agent.containers.values().stream().anyMatch(container -> container.lease.isPresent())) {
                heartbeat();
            }
            beat();
        });
    }

    private void heartbeat() {
        var sent = world.now;
        int session = agent.session;
        agent.send(() -> {
            world.leader.recordContact(agent.node());
            world.after(world.between(50, 300), () -> acknowledged(sent, session));
        });
    }

    private void acknowledged(Instant sent, int session) {
        if (agent.session != session || !agent.up() || !sent.isAfter(renewed)) {
            return;
        }
        boolean revives = agent.containers.values().stream().anyMatch(container -> !allows(container));
        renewed = sent;
        agent.containers.values().forEach(this::watch);
        if (revives) {
            agent.followAll();
        }
    }

    /** Schedules a check for the time at which the container would have to stop. */
    void watch(Container container) {
        container.lease.ifPresent(lease -> world.at(stopsAt(lease), this::check));
    }

    boolean allows(Container container) {
        return (calm() && agent.up())
                || container
                        .lease
                        .map(lease -> world.now.isBefore(stopsAt(lease)))
                        .orElse(true);
    }

    private boolean calm() {
        return world.weather.equals(FaultRates.FINE);
    }

    private Instant stopsAt(Lease lease) {
        return renewed.plus(real(lease.stopsAfter(STOP_GRACE)));
    }

    /** Converts a duration on the agent's clock to real time. */
    private Duration real(Duration counted) {
        return Duration.ofMillis((long) (counted.toMillis() / rate));
    }

    /** Stops containers whose lease is expiring. Each stop takes the longest time allowed. */
    void check() {
        if (!agent.daemon && !agent.guardsAct) {
            return;
        }
        for (var entry : new TreeMap<>(agent.containers).entrySet()) {
            var container = entry.getValue();
            if (container.live() && !container.stopping && !allows(container)) {
                var lease = container.lease.orElseThrow();
                agent.expire(entry.getKey(), container, real(lease.time().minus(lease.stopsAfter(STOP_GRACE))));
            }
        }
    }
}
