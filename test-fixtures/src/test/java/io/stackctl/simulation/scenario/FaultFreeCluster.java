package io.stackctl.simulation.scenario;

import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Requests;
import io.stackctl.simulation.engine.World;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A fault-free simulation with a stack and two nodes of ample capacity. */
record FaultFreeCluster(World world, Requests requests) {
    private static final int ROOM = 100_000;

    static FaultFreeCluster ofTwoNodes(int seed) {
        var world = new World(seed, new Coverage(), Optional.empty());
        world.calm = true;
        var requests = new Requests(world);
        requests.createStack();
        world.add(NodeBuilder.node("n0", ROOM, Instant.EPOCH));
        world.add(NodeBuilder.node("n1", ROOM, Instant.EPOCH));
        world.after(Duration.ZERO, () -> {});
        return new FaultFreeCluster(world, requests);
    }
}
