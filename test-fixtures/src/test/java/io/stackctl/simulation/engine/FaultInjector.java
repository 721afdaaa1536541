package io.stackctl.simulation.engine;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.spec.Mode;
import io.stackctl.standby.NodeShutdown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;

/** Injects faults and service changes at random times until a deadline, then clears all faults. */
public final class FaultInjector {
    private final World world;
    private final Optional<User> user;
    private final Instant end;
    /** The engine description to restore after an outage, which is the same on all nodes. */
    private Optional<Node.Engine> engine = Optional.empty();

    /** Changes services in the middle of the faults. */
    private record User(Requests requests, SpecPool specs) {}

    public FaultInjector(World world, Requests requests, SpecPool specs, Instant end) {
        this(world, Optional.of(new User(requests, specs)), end);
    }

    private FaultInjector(World world, Optional<User> user, Instant end) {
        this.world = world;
        this.user = user;
        this.end = end;
    }

    /** For worlds whose services an {@code Operator} changes. */
    public static FaultInjector ofFaults(World world, Instant end) {
        return new FaultInjector(world, Optional.empty(), end);
    }

    public void begin() {
        world.weather = FaultRates.STORM;
        world.agents.values().forEach(agent -> agent.lease.begin());
        next();
        world.at(end, this::calm);
    }

    private void next() {
        world.after(world.between(1_000, 12_000), () -> {
            if (world.now.isBefore(end)) {
                strike();
                condition();
                hang();
                reboot();
                next();
            }
        });
    }

    private void strike() {
        switch (world.random.nextInt(12)) {
            case 0, 1 -> world.leader.change();
            case 2, 3 -> loseNode();
            case 4 -> availability();
            case 5, 6 -> user.ifPresent(it -> redeploy(it.requests(), it.specs()));
            case 7 -> user.ifPresent(it -> scale(it.requests(), it.specs()));
            case 8 -> user.ifPresent(it -> removeOrRecreate(it.requests(), it.specs()));
            case 9 -> killDaemon();
            case 10 -> loseEngine();
            default -> removeNode();
        }
    }

    /** Has its own random source, so that a seed's other faults stay the same. */
    private void condition() {
        var random = new SplittableRandom(world.now.toEpochMilli() * 31 + end.toEpochMilli());
        if (random.nextInt(4) > 0) {
            return;
        }
        var nodes = nodes();
        var node = nodes.get(random.nextInt(nodes.size())).id();
        var kinds = NodeCondition.Kind.values();
        var kind = random.nextBoolean() ? NodeCondition.Kind.DISK_FULL : kinds[random.nextInt(kinds.length)];
        world.coverage.hit(kind == NodeCondition.Kind.DISK_FULL ? Fault.DISK_FULL : Fault.NODE_CONDITION);
        world.setConditions(node, kind);
        world.after(Duration.ofSeconds(10 + random.nextInt(40)), () -> {
            if (world.now.isBefore(end)) {
                world.setConditions(node);
            }
        });
    }

    /** Stalls a node's pulls, or makes its containers survive SIGKILL. Has its own random source too. */
    private void hang() {
        var random = new SplittableRandom(world.now.toEpochMilli() * 37 + end.toEpochMilli());
        var agents = List.copyOf(world.agents.values());
        if (random.nextInt(6) > 0) {
            return;
        }
        var engine = agents.get(random.nextInt(agents.size())).engine;
        var until = Collections.min(List.of(end, world.now.plusSeconds(20 + random.nextInt(70))));
        if (random.nextInt(3) == 0) {
            engine.pullsStallUntil = until;
        } else {
            engine.failKills(until);
        }
    }

    /** Has its own random source too. */
    private void reboot() {
        var random = new SplittableRandom(world.now.toEpochMilli() * 41 + end.toEpochMilli());
        if (random.nextInt(10) == 0) {
            List<Node> nodes = nodes();
            shutDown(nodes.get(random.nextInt(nodes.size())).id(), Duration.ofSeconds(2 + random.nextInt(50)));
        }
    }

    /** The daemon hangs or cannot start for that long, while its host and its containers keep running. */
    public void suspendDaemon(NodeId id, Duration away) {
        Agent agent = world.agents.get(id);
        if (agent == null || !agent.up() || agent.shuttingDown) {
            return;
        }
        agent.guardsAct = true;
        removeDaemon(agent, away);
    }

    /** Like {@link #suspendDaemon}, but the daemon first says that it stops. */
    public void stopDaemon(NodeId id, Duration away) {
        Node node = world.leader.withPendingRequests().nodes().get(id).orElseThrow();
        var status = new Node.NodeStatus(
                Node.State.READY, "", node.status().address(), Optional.of(world.now.plusSeconds(60)));
        world.leader.request(new Change.PutNode(node.with(status, world.now)));
        suspendDaemon(id, away);
    }

    /** Shuts the host down in an orderly way, and leaves it off for that long. */
    public void shutDown(NodeId id, Duration off) {
        Agent agent = world.agents.get(id);
        if (agent == null || !agent.up() || agent.shuttingDown) {
            return;
        }
        world.coverage.hit(Fault.HOST_SHUT_DOWN);
        agent.shuttingDown = true;
        state(id, Node.State.READY);
        powerOffWhenAllowed(agent, world.now.plusSeconds(60), off);
    }

    private void powerOffWhenAllowed(Agent agent, Instant deadline, Duration off) {
        world.after(Duration.ofMillis(500), () -> {
            Optional<Node> node = world.state.nodes().get(agent.node());
            if (node.isEmpty() || !agent.shuttingDown || !world.agents.containsKey(agent.node())) {
                return;
            }
            if (agent.up()
                    && world.now.isBefore(deadline)
                    && !NodeShutdown.mayPowerOff(world.state, node.get(), world.now)) {
                powerOffWhenAllowed(agent, deadline, off);
            } else {
                cutPower(agent.node(), off);
            }
        });
    }

    public void cutPower(NodeId id, Duration off) {
        Agent agent = Objects.requireNonNull(world.agents.get(id));
        agent.lease.beforeCut();
        agent.cut();
        agent.interruptAll();
        state(id, Node.State.DOWN);
        world.after(off, () -> comeBack(id, agent, true));
    }

    private List<Node> nodes() {
        var nodes = new ArrayList<Node>();
        // Includes pending requests, because nodes are written whole and would otherwise overwrite them.
        world.leader.withPendingRequests().nodes().forEach(node -> nodes.add(node));
        return nodes;
    }

    private Node anyNode() {
        var nodes = nodes();
        return nodes.get(world.random.nextInt(nodes.size()));
    }

    private void loseNode() {
        var node = anyNode().id();
        var agent = world.agents.get(node);
        if (agent == null || !agent.connected) {
            return;
        }
        world.coverage.hit(Fault.NODE_LOST);
        agent.lease.beforeCut();
        agent.cut();
        missed(node, agent);
        world.after(world.between(1_000, 40_000), () -> comeBack(node, agent, world.chance(0.3)));
    }

    /** Takes the node down until this injector's deadline. Returns false if there is no such node to lose. */
    public boolean takeDown(int index) {
        Agent agent = world.agents.values().stream().skip(index).findFirst().orElse(null);
        if (agent == null || !agent.up()) {
            return false;
        }
        agent.lease.beforeCut();
        agent.cut();
        state(agent.node(), Node.State.DOWN);
        world.at(end, () -> comeBack(agent.node(), agent, false));
        return true;
    }

    private void missed(NodeId node, Agent agent) {
        world.after(Duration.ofSeconds(5), () -> {
            if (!agent.up()) {
                state(node, Node.State.DOWN);
            }
        });
    }

    /** Kills only the daemon, which its supervisor restarts. Containers keep running. */
    private void killDaemon() {
        var node = anyNode().id();
        var agent = world.agents.get(node);
        if (agent == null || !agent.daemon) {
            return;
        }
        world.coverage.hit(Fault.DAEMON_KILLED);
        removeDaemon(agent, world.between(500, 8_000));
    }

    private void removeDaemon(Agent agent, Duration away) {
        NodeId node = agent.node();
        agent.lease.beforeCut();
        agent.daemonDies();
        missed(node, agent);
        world.after(away, () -> {
            agent.daemonStarts();
            if (agent.up()) {
                state(node, Node.State.READY);
            }
        });
    }

    /**
     * Sometimes the containers survive. On a node with leased containers they always die, since they could not be
     * stopped without an engine.
     */
    private void loseEngine() {
        var node = anyNode();
        var agent = world.agents.get(node.id());
        if (agent == null || !agent.engine.responses) {
            return;
        }
        world.coverage.hit(Fault.ENGINE_LOST);
        boolean leased = agent.containers.values().stream().anyMatch(container -> container.lease.isPresent());
        stopEngine(node, !leased && world.chance(0.5), world.between(1_000, 80_000));
    }

    public void stopEngine(Node node, boolean containersSurvive, Duration outage) {
        Agent agent = Objects.requireNonNull(world.agents.get(node.id()));
        engine = NodeBuilder.withSharedVolumes(node).description().engine().or(() -> engine);
        agent.engine.falls(containersSurvive);
        describe(node.id(), Optional.empty());
        world.after(outage, () -> {
            if (!agent.engine.responses) {
                agent.engine.returns();
                describe(node.id(), engine);
            }
        });
    }

    private void describe(NodeId id, Optional<Node.Engine> engine) {
        world.leader
                .withPendingRequests()
                .nodes()
                .get(id)
                .ifPresent(node ->
                        world.leader.request(new Change.PutNode(node.with(description(node, engine), world.now))));
    }

    private static Node.Description description(Node node, Optional<Node.Engine> engine) {
        var before = node.description();
        return new Node.Description(
                before.hostname(),
                before.platform(),
                before.nanoCpus(),
                before.memoryBytes(),
                before.generic(),
                before.maxLogFormat(),
                engine,
                before.heapBytes(),
                before.dataPath(),
                before.serviceAddresses(),
                before.networks(),
                List.of(),
                "",
                "",
                List.of(),
                List.of());
    }

    private void comeBack(NodeId node, Agent agent, boolean rebooted) {
        if (agent.connected || world.state.nodes().get(node).isEmpty()) {
            return;
        }
        if (rebooted) {
            world.coverage.hit(Fault.NODE_REBOOTED);
        }
        agent.reconnect(rebooted);
        if (agent.up()) {
            state(node, Node.State.READY);
        }
    }

    private void state(NodeId id, Node.State state) {
        Agent agent = world.agents.get(id);
        SyncState sync = agent != null && agent.shuttingDown ? SyncState.SHUTTING_DOWN : SyncState.IN_SYNC;
        Optional<Instant> awaitedUntil = Optional.ofNullable(agent)
                .flatMap(found -> found.onlyDaemonAbsentSince)
                .filter(_ -> state == Node.State.DOWN)
                .map(since -> since.plus(NodeShutdown.REBOOT_TIMEOUT));
        world.leader
                .withPendingRequests()
                .nodes()
                .get(id)
                .ifPresent(node -> world.leader.request(new Change.PutNode(node.with(
                        new Node.NodeStatus(state, "", node.status().address(), awaitedUntil, sync), world.now))));
    }

    private void availability() {
        var node = anyNode();
        var next = node.availability() != Node.Availability.ACTIVE
                ? Node.Availability.ACTIVE
                : world.chance(0.7) ? Node.Availability.DRAIN : Node.Availability.PAUSE;
        if (next == Node.Availability.DRAIN) {
            world.coverage.hit(Fault.NODE_DRAINED);
        } else if (next == Node.Availability.PAUSE) {
            world.coverage.hit(Fault.NODE_PAUSED);
        }
        world.leader.request(new Change.PutNode(node.with(next, world.now)));
    }

    private void redeploy(Requests requests, SpecPool specs) {
        world.service(specs.anyName()).ifPresent(service -> requests.deploy(specs.changed(world.state.spec(service))));
    }

    private void scale(Requests requests, SpecPool specs) {
        world.service(specs.anyName()).ifPresent(service -> {
            var spec = world.state.spec(service);
            if (spec.mode() instanceof Mode.Replicated) {
                world.coverage.hit(Fault.SCALE);
                if (service.progress() instanceof Progress.Rolling
                        && service.previous().isPresent()) {
                    world.coverage.hit(Fault.SCALE_IN_UPDATE);
                }
                requests.deploy(spec.withMode(new Mode.Replicated(world.random.nextInt(6))));
            }
        });
    }

    private void removeOrRecreate(Requests requests, SpecPool specs) {
        var name = specs.anyName();
        world.service(name).ifPresentOrElse(requests::remove, () -> requests.deploy(specs.first(name)));
    }

    private void removeNode() {
        if (nodes().size() < 3 || world.chance(0.6)) {
            return;
        }
        world.coverage.hit(Fault.NODE_REMOVED);
        var node = anyNode();
        var agent = Objects.requireNonNull(world.agents.remove(node.id()));
        agent.lease.beforeCut();
        agent.leave();
        world.gone.add(agent);
        world.leader.request(new Change.RemoveNode(node.id()));
    }

    private void calm() {
        world.weather = FaultRates.FINE;
        for (var node : nodes()) {
            var agent = world.agents.get(node.id());
            if (agent == null) {
                continue;
            }
            if (!agent.connected || agent.shuttingDown) {
                agent.reconnect(agent.shuttingDown);
            }
            agent.engine.returns();
            world.leader.request(new Change.PutNode(node.with(Node.Availability.ACTIVE, world.now)
                    .withConditions(List.of(), world.now)
                    .with(description(node, node.description().engine().or(() -> engine)), world.now)
                    .with(
                            new Node.NodeStatus(
                                    Node.State.READY, "", node.status().address()),
                            world.now)));
        }
    }
}
