package io.stackctl.node.agent;

import io.stackctl.cluster.Feature;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.wiring.AgentWiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A test cluster node: an agent on a fake engine, with any link to its manager. */
public final class AgentFixture implements AutoCloseable {
    private final WorkerFixture bench;
    private final Agent agent;

    public AgentFixture(Owner owner, Path directory, ManagerLink link, String address) throws IOException {
        bench = new WorkerFixture(directory.resolve("secrets"), owner);
        agent = new Agent(
                new Agent.Settings(owner, 1, Feature.MINIMUM_FORMAT, address),
                link,
                bench.worker,
                bench.reporter,
                bench.engine,
                _ -> {},
                Optional::empty,
                new LocalState(directory.resolve("agent/picture")),
                new AgentWiring(DirectTransfers.none()));
        agent.start();
    }

    public FakeRuntime engine() {
        return bench.engine;
    }

    /** Stops the node's daemon and announces that the node is leaving permanently. */
    public void leave() {
        agent.leave();
    }

    @Override
    public void close() {
        agent.close();
        bench.close();
    }
}
