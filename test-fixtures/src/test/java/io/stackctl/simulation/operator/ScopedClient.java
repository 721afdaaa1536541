package io.stackctl.simulation.operator;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.OwningStack;
import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.PolicyRefusals;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.node.trust.Principal;
import io.stackctl.plan.Consent;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.policy.SpecPolicy;
import io.stackctl.release.RollbackIntent;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.ScopeHolds;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Sends the requests of a client with the deploy role through the real handlers and the control loop's checks. It skips the check of
 * the call itself, so the loop alone has to keep the client within its scope.
 */
public final class ScopedClient {
    /** The stacks of the clients. One of them starts with the name of a stack of the admin. */
    public static final List<String> STACKS = List.of("c", "a_x");

    private final World world;
    private final Handlers handlers;
    private final ScopeHolds invariant = new ScopeHolds();

    /** What the client does with a name, which may be its own or another stack's. */
    public enum Action {
        MOUNT,
        ALIAS,
        ATTACH,
        READ_SECRET,
        CREATE_SERVICE,
        CREATE_NETWORK,
        CREATE_SECRET,
        UPDATE_SERVICE,
        REMOVE_SERVICE,
        REMOVE_NETWORK,
        ROLL_BACK_STACK,
        REMOVE_STACK
    }

    /** A request of the client for {@code stack}. {@code name} starts with {@code prefix}. */
    public record Call(Grant grant, String stack, Action action, String prefix, String name) {}

    public ScopedClient(World world, Handlers handlers) {
        this.world = world;
        this.handlers = handlers;
        world.invariants.add(invariant);
    }

    /** Whether a name belongs to that stack of the admin, and not to a client's stack that has it as a prefix. */
    static boolean isOfAdminStack(String name, String stack) {
        return name.startsWith(stack + "_") && STACKS.stream().noneMatch(own -> name.startsWith(own + "_"));
    }

    public boolean run(Call command) {
        return run(command, command.grant());
    }

    /** {@code enforced} is the grant that the control loop applies. A test plants a bug by passing a wider one. */
    public boolean run(Call command, Grant enforced) {
        var before = world.leader.withPendingRequests();
        var planned = request(command)
                .map(request -> HazardGate.decide(
                        request, before, new Request.Context(world.now, world.leader::newId), _ -> Optional.empty()));
        if (!(planned.orElse(null) instanceof Request.Planned.Accepted<?> accepted)) {
            return false;
        }
        var changes = accepted.changes();
        if (PolicyRefusals.ofRequest(new Principal("cert:ci", enforced), before, changes)
                .isPresent()) {
            world.coverage.count("denied " + command.action());
            return false;
        }
        world.leader.request(
                SpecPolicy.withScope(command.grant(), before, changes).toArray(Change[]::new));
        invariant.accepted(command.grant(), before, world.leader.withPendingRequests());
        return true;
    }

    private Optional<Request<?>> request(Call command) {
        var stack = command.stack();
        var name = command.name();
        var service = SpecBuilder.service(stack + "_app").ofStack(stack).image("good:0");
        var labels = labels(stack);
        return switch (command.action()) {
            case MOUNT -> {
                var spec = service.build();
                var volume = new MountSpec.Volume(
                        Optional.of(name), "/data", true, false, Optional.empty(), labels, Optional.empty());
                if (name.endsWith("_data")) {
                    // The policy that risks the most, also for another stack's volume.
                    spec = spec.withLabels(Immutable.sorted(
                            Map.of(StandbyPolicy.LABEL + "/data", "interval=20s;failover=auto;wait=0s;lease=false")));
                }
                yield deploy(stack, spec.withContainer(spec.container().withMounts(List.of(volume))), List.of());
            }
            case ALIAS ->
                deploy(stack, service.on(ServiceFile.EXTERNAL_NETWORK, name).build(), List.of());
            case ATTACH -> deploy(stack, service.on(name).build(), List.of());
            case READ_SECRET -> {
                var spec = service.build();
                var secret = new FileReference(name, Optional.empty(), name, "0", "0", 0444);
                yield deploy(
                        stack,
                        spec.withContainer(spec.container().withFiles(List.of(secret), List.of())),
                        List.of(name));
            }
            case CREATE_SERVICE ->
                Optional.of(handlers.create(
                        labeled(
                                SpecBuilder.service(name)
                                        .ofStack(stack)
                                        .image("good:0")
                                        .build(),
                                stack),
                        false));
            case CREATE_NETWORK ->
                Optional.of(new NetworkRequests.Create(
                        handlers.id(),
                        new NetworkSpec(name, "overlay", Immutable.emptyMap(), false, false, labels, List.of()),
                        Consent.NONE));
            case CREATE_SECRET ->
                Optional.of(new ContentRequests.Create(
                        handlers.id(),
                        ObjectKind.SECRET,
                        name,
                        labels,
                        Bytes.of(new byte[] {1}),
                        Optional.empty(),
                        Optional.empty()));
            case UPDATE_SERVICE ->
                Lookup.serviceByName(world.leader.withPendingRequests(), name).map(live -> {
                    var spec = world.leader.withPendingRequests().spec(live);
                    return handlers.update(live, spec.withForceUpdate(spec.forceUpdate() + 1), false);
                });
            case REMOVE_SERVICE -> Optional.of(new ServiceRequests.Remove(handlers.id(), List.of(name)));
            case REMOVE_NETWORK -> Optional.of(new NetworkRequests.Remove(handlers.id(), List.of(name), false));
            case ROLL_BACK_STACK ->
                Optional.of(new StackRequests.Rollback(
                        handlers.id(), command.prefix(), new RollbackIntent.Back(), "", "", RollbackOptions.DEFAULT));
            case REMOVE_STACK -> Optional.of(new StackRequests.Remove(handlers.id(), List.of(command.prefix()), false));
        };
    }

    private Optional<Request<?>> deploy(String stack, ServiceSpec service, List<String> secrets) {
        var networks = service.networks().stream()
                .map(attachment -> attachment.network())
                .toList();
        var spec = new StackSpec(
                stack, List.of(labeled(service, stack)), List.of(), List.of(), List.of(), networks, secrets, List.of());
        var message =
                DeployRequest.newBuilder().setRequestId(handlers.id().value()).setStack(SpecCodec.toMessage(spec));
        return Optional.of(RequestReader.read(message.build(), world.leader.withPendingRequests()));
    }

    private static ServiceSpec labeled(ServiceSpec spec, String stack) {
        var labels = new TreeMap<>(spec.labels());
        labels.putAll(labels(stack));
        return new ServiceSpec(
                spec.name(),
                labels,
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                spec.ports(),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                0);
    }

    private static SortedMap<String, String> labels(String stack) {
        return Immutable.sorted(Map.of(Namespace.LABEL, stack));
    }

    /** Removes the clients' stacks and standalone services, as an admin. */
    void removeEverything() {
        var state = world.leader.withPendingRequests();
        state.services()
                .values()
                .filter(service -> service.stack().isEmpty() && STACKS.contains(OwningStack.of(state, service)))
                .forEach(service -> handlers.query(new ServiceRequests.Remove(handlers.id(), List.of(service.name()))));
        state.stacks()
                .values()
                .filter(stack -> STACKS.contains(stack.name()))
                .forEach(
                        stack -> handlers.query(new StackRequests.Remove(handlers.id(), List.of(stack.name()), false)));
    }
}
