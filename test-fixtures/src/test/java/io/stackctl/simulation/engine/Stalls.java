package io.stackctl.simulation.engine;

import java.time.Instant;
import java.util.List;

/** Temporarily stalls DNS and load balancer updates on nodes that stay connected and keep running tasks. */
public final class Stalls {
    private Stalls() {}

    /** Schedules two stalls at random times, both over by {@code end}. */
    public static void begin(World world, Instant end) {
        world.leader.watchLag();
        var agents = List.copyOf(world.agents.values());
        for (int i = 0; i < 2; i++) {
            var agent = agents.get(world.random.nextInt(agents.size()));
            var from = world.now.plusSeconds(world.random.nextInt(60));
            var until = from.plusSeconds(5L + world.random.nextInt(60));
            world.at(from, agent::stall);
            world.at(until.isBefore(end) ? until : end, agent::catchUp);
        }
    }
}
