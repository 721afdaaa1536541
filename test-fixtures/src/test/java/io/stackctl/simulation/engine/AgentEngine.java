package io.stackctl.simulation.engine;

import io.stackctl.cluster.Phase;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A node's simulated Docker Engine, which may be unresponsive for a long time. Its containers either survive or die
 * with it. The agent sees that a process is gone but not how it exited, and cannot start or stop containers meanwhile.
 */
public final class AgentEngine {
    private static final Duration GRACE = Duration.ofSeconds(30);

    private final World world;
    private final Agent agent;
    boolean responses = true;
    /** Until then, pulls make no progress. */
    public Instant pullsStallUntil = Instant.EPOCH;
    /** Until then, containers survive SIGKILL. */
    Instant killsFailUntil = Instant.EPOCH;
    /** The specs of the tasks that have ended although their container survives until {@link #killsFailUntil}. */
    public final List<ServiceSpec> survivors = new ArrayList<>();

    private Instant silentSince = Instant.EPOCH;

    AgentEngine(World world, Agent agent) {
        this.world = world;
        this.agent = agent;
    }

    void falls(boolean alone) {
        responses = false;
        silentSince = world.now;
        if (!alone) {
            agent.containers.values().forEach(container -> container.gone = container.live());
        }
        judgeSoon();
    }

    /** The engine responds again: the agent learns the state of its containers and resumes its assignments. */
    void returns() {
        if (responses) {
            return;
        }
        responses = true;
        agent.containers.forEach((key, container) -> {
            if (container.gone && !container.ended()) {
                agent.become(key, container, container.stopping ? Phase.SHUTDOWN : Phase.ORPHANED);
            }
        });
        agent.prepareAll();
        agent.followAll();
    }

    public void failKills(Instant until) {
        if (kills()) {
            survivors.clear();
            killsFailUntil = until;
        }
    }

    boolean kills() {
        return !world.now.isBefore(killsFailUntil);
    }

    /** Returns whether a process that exits now does so unobserved. */
    boolean hides(Container container) {
        if (!responses) {
            container.gone = true;
            judgeSoon();
        }
        return !responses;
    }

    /** Returns whether the container cannot be stopped now. */
    boolean keeps(Container container) {
        return !responses && container.live();
    }

    /** Schedules the check that orphans tasks without a process after a long engine outage. */
    void judgeSoon() {
        if (!responses) {
            var due = silentSince.plus(GRACE);
            world.at(due.isAfter(world.now) ? due : world.now.plusMillis(100), this::judge);
        }
    }

    private void judge() {
        if (responses || !agent.daemon || world.now.isBefore(silentSince.plus(GRACE))) {
            return;
        }
        agent.containers.forEach((key, container) -> {
            if (!container.ended() && !container.live() && !container.stopping) {
                world.coverage.hit(Fault.TASK_LOST_WITH_ENGINE);
                agent.become(key, container, Phase.ORPHANED);
            }
        });
    }
}
