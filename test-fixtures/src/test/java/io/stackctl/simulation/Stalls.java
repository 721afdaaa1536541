package io.stackctl.simulation;

import java.time.Instant;
import java.util.List;

/** Nodes keep their session and run their tasks, and for a while their names and ports follow nothing. */
final class Stalls {
    private Stalls() {}

    /** Two of them at random times, which are over by then. */
    static void begin(World world, Instant end) {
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
