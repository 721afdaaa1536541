package io.stackctl.simulation.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.node.control.api.RequestReader;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.node.control.request.NetworkRequests;
import io.stackctl.node.control.request.NodeRequests;
import io.stackctl.node.control.request.OperateServices;
import io.stackctl.node.control.request.RebalanceServices;
import io.stackctl.node.control.request.ServiceRequests;
import io.stackctl.node.control.request.StackRequests;
import io.stackctl.plan.Consent;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.RollbackOptions;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.release.RollbackIntent;
import io.stackctl.release.RollbackPurpose;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.AlteredRecords;
import io.stackctl.simulation.engine.FaultInjector;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DefaultRollbackKeepsServing;
import io.stackctl.simulation.invariant.FailingVersionStopsNothing;
import io.stackctl.simulation.invariant.NoSuccessWhileCrashing;
import io.stackctl.simulation.invariant.OneWriter;
import io.stackctl.simulation.invariant.PlanHappens;
import io.stackctl.simulation.invariant.ProjectOrderKept;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.standby.StandbyConflicts;
import io.stackctl.view.StackPhase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Runs commands as the CLI does, and informs each stack's model of the accepted ones. */
public final class Operator {
    private final World world;
    public final Handlers handlers;
    final ScopedClient scoped;

    private final DockerCalls docker;
    private final VolumeCommands volumes;
    public final DataLedger ledger;
    public final BackupCommands backups;
    public final StandbyCopies standbys;
    private final OneWriter writers = new OneWriter();
    private final ProjectOrderKept order = new ProjectOrderKept();
    private final Map<String, StackModel> models = new TreeMap<>();
    private final PlanHappens plans = new PlanHappens(this::verdict);
    private final DefaultRollbackKeepsServing serving = new DefaultRollbackKeepsServing();
    private int runs;

    Operator(World world) {
        this.world = world;
        handlers = new Handlers(world);
        scoped = new ScopedClient(world, handlers);
        docker = new DockerCalls(world, handlers);
        volumes = new VolumeCommands(world);
        ledger = new DataLedger(volumes.model);
        backups = new BackupCommands(world, volumes.model);
        standbys = new StandbyCopies(world, volumes.model, ledger);
        world.invariants.addAll(List.of(ledger, backups, standbys, writers, order));
        for (var stack : OperatorScript.STACKS) {
            var model = new StackModel(world, stack);
            models.put(stack, model);
            world.invariants.add(model);
        }
        world.invariants.addAll(
                List.of(plans, serving, new FailingVersionStopsNothing(), new NoSuccessWhileCrashing()));
    }

    VolumeCommands volumes() {
        return volumes;
    }

    /** Why the last command was refused. */
    public String refusal() {
        return handlers.refusal();
    }

    /** Returns the result of the last wait for the stack, or empty while the wait is in progress. */
    public Optional<Verdict> verdict(String stack) {
        return model(stack).verdict;
    }

    /** The warnings in the plan of the last deploy or rollback of the stack. */
    public List<String> warnings(String stack) {
        return model(stack).warnings;
    }

    /** Returns whether the command was accepted. */
    public boolean run(OperatorCommand command) {
        if (!(command instanceof OperatorCommand.Wait)) {
            plans.interrupt();
            if (!(command instanceof OperatorCommand.ChangeLeader)) {
                serving.interrupt();
            }
        }
        boolean accepted = switch (command) {
            case OperatorCommand.Wait(int millis) -> done(() -> world.settle(Duration.ofMillis(millis)));
            case OperatorCommand.Deploy deploy -> deploy(deploy);
            case OperatorCommand.DockerDeploy(var file, var prune) ->
                done(() -> {
                    model(file.stack()).dockerDeploy(prune);
                    ledger.deployedWithDocker(file);
                    order.deployedWithDocker(file.stack());
                    volumes.model.unsurveyed();
                    if (prune) {
                        writers.deployed(world.leader.withPendingRequests(), file, true);
                    } else {
                        writers.requested(
                                world.leader.withPendingRequests(), file.spec().services());
                    }
                    docker.deploy(file, prune);
                });
            case OperatorCommand.Abort(var stack) ->
                isOpen(stack) && rollback(stack, new RollbackIntent.Abort(), new RollbackPurpose.Latest());
            case OperatorCommand.Rollback(var stack, int to) ->
                rollback(
                        stack,
                        to > 0 ? new RollbackIntent.ToRevision(to) : new RollbackIntent.Back(),
                        to == OperatorCommand.Rollback.PREVIOUS
                                ? new RollbackPurpose.Previous()
                                : new RollbackPurpose.Latest());
            case OperatorCommand.Operate(var operation, var stack, var service) -> operate(operation, stack, service);
            case OperatorCommand.Scale(var stack, var service, int replicas) ->
                with(stack, service, live -> scale(stack, live, replicas));
            case OperatorCommand.Update update -> with(update.stack(), update.service(), live -> update(update, live));
            case OperatorCommand.RollbackService(var stack, var service) ->
                with(stack, service, live -> rollback(stack, live));
            case OperatorCommand.RemoveService(var stack, var service, var viaDocker) ->
                with(stack, service, live -> remove(stack, live, viaDocker));
            case OperatorCommand.Run(var stack, var service, var behavior) ->
                with(stack, service, live -> runOnce(live, behavior));
            case OperatorCommand.RemoveStack(var stack, var viaDocker) -> done(() -> remove(stack, viaDocker));
            case OperatorCommand.CreateObject(var kind, var name) -> create(kind, name);
            case OperatorCommand.RemoveObject(var kind, var name) -> remove(kind, name);
            case OperatorCommand.Drain(int node, var drain) -> drain(node, drain);
            case OperatorCommand.NodeDown(int node, int seconds) ->
                FaultInjector.ofFaults(world, world.now.plusSeconds(seconds)).takeDown(node);
            case OperatorCommand.Rebalance _ ->
                handlers.query(new RebalanceServices(handlers.id(), List.of(), false))
                        .isPresent();
            case OperatorCommand.MoveVolume move -> volumes.move(move);
            case OperatorCommand.Backup(var stack) -> backups.backUp(stack);
            case OperatorCommand.Restore restore -> backups.restore(restore);
            case OperatorCommand.PromoteVolume(var volume, var force) -> standbys.promote(volume, force);
            case OperatorCommand.VolumeNodeDown down -> volumes.takeDown(down);
            case OperatorCommand.ForgetVolume(var volume) -> volumes.forget(volume);
            case OperatorCommand.CreateVolume(var volume, int node) -> volumes.create(volume, node);
            case OperatorCommand.CreateSharedNamesake(var volume) -> volumes.createSharedNamesake(volume);
            case OperatorCommand.LoseVolume(var volume) -> volumes.lose(volume);
            case OperatorCommand.VolumeFailover(var enabled) -> volumes.failover(enabled);
            case OperatorCommand.Scoped(var call) -> scoped.run(call);
            case OperatorCommand.ChangeLeader _ -> done(world.leader::change);
            case OperatorCommand.Faults(int seconds) ->
                done(() -> FaultInjector.ofFaults(world, world.now.plusSeconds(seconds))
                        .begin());
        };
        world.coverage.count(command.getClass().getSimpleName() + (accepted ? "" : " refused"));
        if (!(command instanceof OperatorCommand.Wait)) {
            world.settle(Duration.ofMillis(100));
        }
        return accepted;
    }

    private static boolean done(Runnable action) {
        action.run();
        return true;
    }

    private boolean remove(ObjectKind kind, String name) {
        boolean removed = handlers.remove(
                kind == ObjectKind.NETWORK
                        ? new NetworkRequests.Remove(handlers.id(), List.of(name), false)
                        : new ContentRequests.Remove(handlers.id(), kind, List.of(name), false));
        if (removed) {
            models.values().forEach(StackModel::objectRemoved);
        }
        return removed;
    }

    private StackModel model(String stack) {
        return Objects.requireNonNull(models.get(stack));
    }

    private boolean with(String stack, String service, Predicate<Service> action) {
        return Lookup.serviceByName(world.leader.withPendingRequests(), stack + "_" + service)
                .filter(action)
                .isPresent();
    }

    private boolean deploy(OperatorCommand.Deploy deploy) {
        var model = model(deploy.file().stack());
        if (deploy.reviewed() || world.agents.values().stream().anyMatch(agent -> !agent.up())) {
            volumes.model.unsurveyed();
        }
        var before = world.leader.withPendingRequests();
        if (PartialDeploys.isRefusedByClient(before, deploy)) {
            return false;
        }
        var deployed = handlers.deploy(deploy);
        deployed.ifPresent(reply -> {
            ledger.deployed(deploy.file(), reply.plan().orElseThrow());
            PartialDeploys.checkAccepted(world, before, deploy);
            writers.deployed(
                    before, deploy.file(), deploy.prune() && deploy.skipped().isEmpty());
            order.deployed(deploy.file().stack(), world.now, deploy.skipped());
            plans.expect(before, reply.plan().orElseThrow());
        });
        deployed.ifPresentOrElse(
                reply -> model.deployed(deploy, reply.plan().orElseThrow()), () -> model.refused(handlers.refusal()));
        return deployed.isPresent();
    }

    boolean isOpen(String stack) {
        return StackPhase.find(world.leader.withPendingRequests(), stack, false)
                .flatMap(Stack::current)
                .filter(revision -> revision.result() == StackRevision.Result.ROLLING
                        || revision.result() == StackRevision.Result.PAUSED)
                .isPresent();
    }

    private boolean rollback(String stack, RollbackIntent intent, RollbackPurpose purpose) {
        boolean aborts = !(intent instanceof RollbackIntent.ToRevision) && isOpen(stack);
        var before = world.leader.withPendingRequests();
        var request = new StackRequests.Rollback(
                handlers.id(),
                stack,
                intent,
                "",
                handlers.misleadingMessage(stack, true),
                new RollbackOptions(false, false, List.of(), purpose));
        var begun = handlers.query(request);
        begun.ifPresent(reply -> ledger.planned(reply.plan().orElseThrow()));
        if (intent instanceof RollbackIntent.Back) {
            begun.ifPresent(
                    reply -> model(stack).checkRepeat(before, reply.plan().orElseThrow()));
            begun.ifPresent(reply -> model(stack).overrideAnnounced(reply.plan().orElseThrow()));
        }
        begun.ifPresent(reply -> model(stack).rolledBack(reply.plan().orElseThrow(), aborts));
        if (begun.isPresent() && intent instanceof RollbackIntent.Back) {
            model(stack)
                    .expectUndone(request.remainder(world.leader.withPendingRequests())
                            .isEmpty());
        } else if (begun.isPresent()) {
            model(stack).choseRevision();
        }
        begun.ifPresent(reply -> plans.expect(before, reply.plan().orElseThrow()));
        return begun.isPresent();
    }

    private boolean operate(Operation operation, String stack, String service) {
        var name = service.isEmpty() ? stack : stack + "_" + service;
        var done = handlers.query(new OperateServices(handlers.id(), operation, List.of(name)));
        done.ifPresent(reply -> model(stack).operated(operation, reply.changed().orElseThrow(), service.isEmpty()));
        return done.isPresent();
    }

    private boolean scale(String stack, Service live, int replicas) {
        var spec = world.leader.withPendingRequests().spec(live);
        if (!(spec.mode() instanceof Mode.Replicated)
                || conflictsWithStandby(spec.withMode(new Mode.Replicated(replicas)))) {
            return false;
        }
        var done = handlers.query(handlers.dockerUpdate(live, spec.withMode(new Mode.Replicated(replicas))));
        done.ifPresent(_ -> model(stack).scaled(live, replicas, !spec.mode().equals(new Mode.Replicated(replicas))));
        return done.isPresent();
    }

    /** A manager rejects such a spec when it decodes the request. */
    private static boolean conflictsWithStandby(ServiceSpec spec) {
        return !StandbyConflicts.of(List.of(spec), List.of()).isEmpty();
    }

    private boolean update(OperatorCommand.Update update, Service live) {
        var running = world.leader.withPendingRequests().spec(live);
        var spec = running.withContainer(running.container().withImage(update.image()));
        if (update.port() != 0 && spec.endpointMode() == EndpointMode.DNSRR) {
            assertThatThrownBy(() -> handlers.update(live, AlteredRecords.withPort(spec, update.port()), false))
                    .rootCause()
                    .hasMessageContaining("dnsrr");
            return false;
        }
        var done = handlers.query(
                handlers.update(live, update.port() == 0 ? spec : AlteredRecords.withPort(spec, update.port()), false));
        done.ifPresent(reply -> model(update.stack()).updated(live, update.image(), joinsRelease(reply)));
        return done.isPresent();
    }

    private static boolean joinsRelease(ServiceRequests.Result reply) {
        return RequestReader.warnings(reply).stream().anyMatch(text -> text.contains("this change joins it"));
    }

    private boolean rollback(String stack, Service live) {
        var done = handlers.query(new ServiceRequests.Rollback(handlers.id(), live.name(), false, Consent.NONE));
        done.ifPresent(reply -> {
            var state = world.leader.withPendingRequests();
            ledger.announced(RequestReader.warnings(reply));
            writers.requested(
                    state, List.of(state.spec(state.services().get(live.id()).orElseThrow())));
        });
        done.ifPresent(reply -> model(stack).serviceRolledBack(live, joinsRelease(reply)));
        return done.isPresent();
    }

    private boolean remove(String stack, Service live, boolean viaDocker) {
        boolean removed = viaDocker
                ? docker.remove(live)
                : handlers.remove(new ServiceRequests.Remove(handlers.id(), List.of(live.name())));
        if (removed) {
            model(stack).removed(live);
        }
        return removed;
    }

    private boolean runOnce(Service live, String behavior) {
        var spec = world.leader.withPendingRequests().spec(live);
        var command = RunOnce.arguments(spec.container().command(), List.of(Images.COMMAND, behavior));
        var name = live.name().substring(0, Math.min(live.name().length(), 50)) + StackModel.RUN + ++runs;
        return handlers.query(handlers.create(RunOnce.like(spec, name, command, new Mode.Replicated(1)), false))
                .isPresent();
    }

    private void remove(String stack, boolean viaDocker) {
        model(stack).forget();
        if (viaDocker) {
            docker.removeStack(stack);
        } else {
            var removed = handlers.query(new StackRequests.Remove(handlers.id(), List.of(stack), false));
            Violation.unless(removed.isPresent(), "rm is refused: %s", handlers.refusal());
        }
    }

    private boolean create(ObjectKind kind, String name) {
        var network =
                new NetworkSpec(name, "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of());
        return handlers.query(
                        kind == ObjectKind.NETWORK
                                ? new NetworkRequests.Create(handlers.id(), network, Consent.NONE)
                                : new ContentRequests.Create(
                                        handlers.id(),
                                        kind,
                                        name,
                                        Immutable.emptyMap(),
                                        Bytes.of(new byte[] {1}),
                                        Optional.empty(),
                                        Optional.empty()))
                .isPresent();
    }

    private boolean drain(int node, boolean drain) {
        var availability = Optional.of(drain ? Node.Availability.DRAIN : Node.Availability.ACTIVE);
        return handlers.query(new NodeRequests.Update(
                        handlers.id(),
                        "n" + node,
                        availability,
                        Optional.empty(),
                        Map.of(),
                        List.of(),
                        false,
                        new TreeSet<>()))
                .isPresent();
    }
}
