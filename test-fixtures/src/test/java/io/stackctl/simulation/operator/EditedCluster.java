package io.stackctl.simulation.operator;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.release.RollbackIntent;
import io.stackctl.simulation.engine.CachingClient;
import io.stackctl.simulation.engine.Client;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.Route;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.invariant.WholePlanHappens;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A healthy cluster that runs one command at a time under requests, and reports what happened. */
final class EditedCluster {
    static final Duration LOSS_DETECTION = Duration.ofSeconds(5);

    private static final Duration LONGEST_ROLLOUT = Duration.ofMinutes(30);

    /** Long enough for the nodes to apply the last change and to stop the tasks that it removed. */
    private static final Duration AFTERMATH = Duration.ofSeconds(10);

    private final World world;
    private final Handlers handlers;

    /** The routes of every version so far, because those of an old version may outlast a failed deploy. */
    private final Set<Route> routes = new LinkedHashSet<>();

    EditedCluster(long seed) {
        world = new World(seed, new Coverage(), new ArrayList<>(), false);
        world.calm = true;
        handlers = new Handlers(world);
        world.observePorts();
        EditScenario.prepare(world, handlers);
        // A node resolves the names of a network only while it has a container there.
        ServiceSpec callers = SpecBuilder.service("caller")
                .image("good:1")
                .mode(new Mode.Global())
                .on("one")
                .on("two")
                .build();
        Violation.unless(handlers.query(handlers.create(callers, false)).isPresent(), "the callers are refused");
    }

    /** Empty if the deploy is refused. */
    Optional<ObservedRollout> deploy(ServiceSpec from, ServiceSpec to) {
        return deploy(from, to, List.of());
    }

    Optional<ObservedRollout> deploy(ServiceSpec from, ServiceSpec to, List<ServiceSpec> sidecars) {
        return read(to, sidecars).flatMap(request -> observe(request, false, from, to));
    }

    /** Changes the service as {@code service update} and {@code restart} do, and waits for the rollout. */
    void update(UnaryOperator<ServiceSpec> edit) {
        Service live = world.service(EditScenario.SERVICE).orElseThrow();
        var request = handlers.update(live, edit.apply(world.state.spec(live)), false);
        Violation.unless(handlers.query(request).isPresent(), "the update is refused");
        awaitEnd();
        world.settle(AFTERMATH);
    }

    World world() {
        return world;
    }

    void runFor(Duration time) {
        world.settle(time);
    }

    /** The node stays away, and the leader notices that only after {@link #LOSS_DETECTION}. */
    void loseNodeAfter(Duration delay, NodeId id) {
        world.after(delay, () -> {
            world.calm = false;
            Objects.requireNonNull(world.agents.get(id)).cut();
        });
        world.after(delay.plus(LOSS_DETECTION), () -> {
            Node node = world.state.nodes().get(id).orElseThrow();
            world.leader.request(
                    new Change.PutNode(node.with(new Node.NodeStatus(Node.State.DOWN, "", ""), world.now)));
        });
    }

    /** Empty if the rollback is refused. */
    Optional<ObservedRollout> rollBack(ServiceSpec from, ServiceSpec to) {
        var request = new StackRequests.Rollback(
                handlers.id(), EditScenario.STACK, new RollbackIntent.Back(), "", "", RollbackOptions.DEFAULT);
        return observe(request, true, from, to);
    }

    /** Clients that resolve the service's names now, and never again. */
    List<CachingClient> cachingClients() {
        return routes.stream()
                .flatMap(route -> route instanceof Route.ServiceName name
                        ? CachingClient.onNodesWithVirtualIps(world, name).stream()
                        : Stream.empty())
                .toList();
    }

    String refusal() {
        return handlers.refusal();
    }

    /** Empty if the manager rejects the combination of fields as it decodes the request. */
    private Optional<Request<StackRequests.Deployed>> read(ServiceSpec spec, List<ServiceSpec> sidecars) {
        var services = new ArrayList<>(sidecars);
        spec.dependencies().ifPresent(_ -> services.add(EditScenario.service("a_db", 1)));
        services.add(EditScenario.labeled(spec));
        List<String> objects = EditScenario.OBJECTS;
        var stack =
                new StackSpec(EditScenario.STACK, services, List.of(), List.of(), List.of(), objects, objects, objects);
        var message = DeployRequest.newBuilder()
                .setRequestId(handlers.id().value())
                .setStack(SpecCodec.toMessage(stack))
                .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_ALWAYS)
                .setPrune(true);
        try {
            return Optional.of(RequestReader.read(message.build(), world.state));
        } catch (RuntimeException e) {
            if (e.getCause() instanceof DecodeException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private Optional<ObservedRollout> observe(
            Request<StackRequests.Deployed> request, boolean isRollback, ServiceSpec from, ServiceSpec to) {
        var log = new RequestLog(world, routes);
        Optional<StackRequests.Deployed> reply = handlers.query(request);
        if (reply.isEmpty()) {
            return Optional.empty();
        }
        ClusterState before = reply.get().before().orElseThrow();
        var witness = new WholePlanHappens(before, reply.get().plan().orElseThrow());
        world.invariants.add(log);
        world.invariants.add(witness);
        Duration duration = awaitEnd();
        if (!isRollback && to.update().orderUnset() && world.calm) {
            requireReplacedTasksEnded();
        }
        List<String> warnings = world.tasks().stream()
                .filter(Task::occupiesSlot)
                .flatMap(task -> task.status().warnings().stream())
                .toList();
        world.settle(AFTERMATH);
        world.invariants.remove(witness);
        world.invariants.remove(log);

        List<Route> declared =
                Route.of(world.state, world.service(EditScenario.SERVICE).orElseThrow(), to);
        routes.addAll(declared);
        var unreachable = new LinkedHashSet<>(declared);
        unreachable.removeIf(this::works);
        boolean converged = revision().result() == StackRevision.Result.SETTLED
                && (isRollback || revision().restores().isEmpty());
        return Optional.of(new ObservedRollout(
                isRollback,
                from,
                to,
                reply.get().plan().orElseThrow(),
                before,
                world.state,
                converged,
                duration,
                warnings,
                log.routes(),
                log.failures(),
                unreachable,
                witness));
    }

    /** Only a release that has failed may leave a replaced task running. */
    private void requireReplacedTasksEnded() {
        Service service = world.service(EditScenario.SERVICE).orElseThrow();
        List<Task> live = world.state
                .tasks()
                .of(service.id())
                .values()
                .filter(Task::alive)
                .toList();
        boolean overlaps = live.stream()
                .filter(Task::occupiesSlot)
                .anyMatch(task -> live.stream()
                        .anyMatch(old -> old.slot().equals(task.slot())
                                && !world.state.spec(task.spec()).keepsTasksOf(world.state.spec(old.spec()))));
        Violation.unless(
                !overlaps
                        || revision().result() != StackRevision.Result.SETTLED
                        || revision().restores().isPresent(),
                "the deploy has converged while a replaced task still runs");
    }

    /** A host port is open only on the nodes that run a task. */
    boolean works(Route route) {
        List<Client> clients = Client.onEveryNode(world, route).stream()
                .filter(client -> client.origin().up())
                .toList();
        boolean isHostPort =
                route instanceof Route.PublishedPort port && port.declared().mode() == PortSpec.PublishMode.HOST;
        return isHostPort
                ? clients.stream().anyMatch(Client::succeeds)
                : clients.stream().allMatch(Client::succeeds);
    }

    private Duration awaitEnd() {
        Instant start = world.now;
        Instant limit = start.plus(LONGEST_ROLLOUT);
        do {
            Violation.unless(world.now.isBefore(limit), "the rollout does not end");
            world.settle(Duration.ofSeconds(1));
        } while (isRolling());
        return Duration.between(start, world.now);
    }

    private boolean isRolling() {
        return revision().result() == StackRevision.Result.ROLLING
                || world.state.services().values().anyMatch(service -> service.progress() instanceof Progress.Rolling);
    }

    private StackRevision revision() {
        return world.state.stacks().values().findFirst().orElseThrow().current().orElseThrow();
    }
}
