package io.stackctl.simulation.operator;

import io.stackctl.cli.client.StatusReader;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.node.control.StatusWriter;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.ServiceOperations.Operation;
import io.stackctl.plan.StackPlan;
import io.stackctl.release.RunTemplates;
import io.stackctl.report.Expectation;
import io.stackctl.report.Fault;
import io.stackctl.report.PartialStatus;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.Images;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.NoSuccessWhileCrashing;
import io.stackctl.simulation.invariant.StoredReasons;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.view.StackPhase;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the operator of one stack may rely on, derived from the commands and their replies alone. It waits for each release with the CLI's own
 * verdict, and compares that verdict with what runs.
 */
public final class StackModel implements Invariant {
    static final String RUN = "-run-";

    private static final Pattern FAILED = Pattern.compile("revision (\\d+) failed");
    private static final Pattern REPAIR = Pattern.compile("service (\\S+) is failing, so it is updated before");
    private static final Pattern NOT_ROLLED_BACK =
            Pattern.compile("services? (\\S+(?:, \\S+)*) (?:is|are) not rolled back");
    private static final Pattern BACK_ON =
            Pattern.compile("rolled back to revision (\\d+)|revision (\\d+) was left unchanged");

    /** {@code deploy}: the command whose file must run after exit code 0; empty for a rollback. */
    private record Wait(Expectation expected, Optional<OperatorCommand.Deploy> deploy) {}

    /** How the last wait ended. */
    Optional<Verdict> verdict = Optional.empty();

    /** The warnings in the plan of the last deploy or rollback. */
    List<String> warnings = List.of();

    private final World world;
    private final String stack;
    private final ManualChanges manual = new ManualChanges();
    private final Migrations migrations;
    private final RunningServices running;
    private final SortedMap<Long, StackFile> files = new TreeMap<>();

    /** The services whose repair a plan has announced since the last converged deploy. They keep it if the release is canceled. */
    private final SortedSet<String> repaired = new TreeSet<>();

    /** The services and images that the latest deploy has introduced, until another command changes a spec. */
    private final SortedMap<String, String> latestRelease = new TreeMap<>();

    private final SortedSet<String> deployedImages = new TreeSet<>();

    /** Whether the awaited rollback exits with code 0 if it converges, and so promises that this release is gone. */
    private boolean undoesLatestRelease;

    private Optional<Wait> wait = Optional.empty();
    private Optional<OperatorCommand.Deploy> canary = Optional.empty();
    private Optional<StackId> deployedStack = Optional.empty();
    private long converged;
    private long lastRollback;
    private Instant deployedAt = Instant.EPOCH;
    private ClusterState seen = ClusterState.EMPTY;
    private boolean nearEnd;
    private boolean removedAny;

    /** An object was removed while no release counted on a rollback, so the last good release may lack it. */
    private boolean mayLackObject;

    StackModel(World world, String stack) {
        this.world = world;
        this.stack = stack;
        this.migrations = new Migrations(world);
        this.running = new RunningServices(world, stack);
    }

    void deployed(OperatorCommand.Deploy deploy, StackPlan plan) {
        var id = StackPhase.find(world.leader.withPendingRequests(), stack, false)
                .map(Stack::id);
        if (!id.equals(deployedStack)) {
            // Docker's CLI can remove a stack by pruning its last service.
            deployedStack = id;
            forget();
        }
        var file = deploy.file();
        SortedSet<String> lastingStops = lastingStops();
        if (deploy.up()) {
            lastingStops.removeAll(file.byFullName().keySet());
        }
        file.byFullName().keySet().forEach(manual::override);
        if (file.services().values().stream().anyMatch(service -> service.port != 0)) {
            // If the release fails, the previous owner of a port that it took is restored.
            manual.removed.clear();
        }
        if (deploy.prune()) {
            manual.replicas.clear();
            manual.images.clear();
            manual.stopped.clear();
        }
        adoptLeftovers(plan);
        manual.stopped.addAll(lastingStops);
        if (plan.from() != plan.to()) {
            latestRelease.clear();
            file.byFullName().forEach((name, service) -> {
                if (!deployedImages.contains(service.image)) {
                    latestRelease.put(name, service.image);
                }
            });
        }
        file.services().values().forEach(service -> deployedImages.add(service.image));
        files.put(plan.to(), file);
        warnings = plan.warnings();
        warnings.stream()
                .map(REPAIR::matcher)
                .filter(Matcher::lookingAt)
                .forEach(found -> repaired.add(found.group(1)));
        deployedAt = world.now;
        migrations.expect(file, plan);
        canary = Optional.empty();
        await(
                new Expectation(world.state.revision().next(), plan.to(), plan.changesStack(), plan.steps()),
                Optional.of(deploy));
    }

    /** The stops that outlast a deploy or a rollback: all of them, unless the whole stack may be stopped. */
    private SortedSet<String> lastingStops() {
        var pending = world.leader.withPendingRequests().services();
        boolean partlyRuns = running.services().stream()
                .anyMatch(service -> !service.stopped()
                        && !manual.stopped.contains(service.name())
                        && !RunTemplates.isTemplate(world.state.spec(service))
                        && pending.get(service.id())
                                .filter(later -> !later.removing())
                                .isPresent());
        return partlyRuns ? new TreeSet<>(manual.stopped) : new TreeSet<>();
    }

    /** A service that the file no longer names follows the new release, which keeps it as it is and may roll it back. */
    private void adoptLeftovers(StackPlan plan) {
        for (var step : plan.steps()) {
            if (step instanceof PlanStep.Keep(var subject, var reason) && reason == PlanStep.Keep.Reason.NOT_IN_FILES) {
                manual.override(subject.name());
            }
        }
    }

    void refused(String why) {
        if (why.contains("cannot be changed") && why.contains("in use by")) {
            boolean used = world.state
                    .services()
                    .values()
                    .anyMatch(service -> ScopedClient.isOfAdminStack(service.name(), stack)
                            && (!service.preDeploy()
                                    || world.state
                                            .tasks()
                                            .of(service.id())
                                            .values()
                                            .anyMatch(Task::alive)));
            Violation.unless(used, "a deploy is refused for a network that nothing uses: %s", why);
        }
    }

    /** Docker's CLI does not wait, and the model does not follow its calls. */
    void dockerDeploy(boolean prune) {
        latestRelease.clear();
        // Pruning comes first, and may leave only stopped services.
        SortedSet<String> lastingStops = prune ? new TreeSet<>() : lastingStops();
        manual.overrideAll();
        manual.stopped.addAll(lastingStops);
        files.values()
                .forEach(file -> manual.everChanged.addAll(file.byFullName().keySet()));
        interrupt();
    }

    /** {@code aborts}: it gives an unfinished release up, which keeps replica counts and removals. */
    void rolledBack(StackPlan plan, boolean aborts) {
        warnings = plan.warnings();
        SortedSet<String> lastingStops = lastingStops();
        if (aborts) {
            manual.stopped.clear();
        } else {
            manual.overrideAll();
        }
        manual.stopped.addAll(lastingStops);
        interrupt();
        if (StackPhase.find(world.leader.withPendingRequests(), stack, false)
                .filter(found -> found.settledBefore().isEmpty())
                .flatMap(Stack::current)
                .filter(revision -> revision.result() == StackRevision.Result.FAILED)
                .isPresent()) {
            return; // A first deploy was canceled, so the CLI waits only for its commands to stop.
        }
        await(
                new Expectation(world.state.revision().next(), plan.to(), !plan.isEmpty(), plan.steps()).forRollback(),
                Optional.empty());
    }

    /** {@code complete}: the reply of a rollback without a revision number has named nothing that stays. */
    void expectUndone(boolean complete) {
        undoesLatestRelease = complete;
    }

    /** The operator has chosen a revision, so a plain rollback no longer means the latest deploy. */
    void choseRevision() {
        latestRelease.clear();
    }

    private void checkUndone() {
        latestRelease.forEach((name, image) -> {
            boolean serves = world
                    .service(name)
                    .filter(service -> !world.state.spec(service).mode().job()
                            && !world.state.spec(service).container().labels().containsKey(Agent.EXITS))
                    .stream()
                    .flatMap(service -> world.state.tasks().of(service.id()).values())
                    .anyMatch(task -> task.alive()
                            && task.serving() instanceof Serving.InRotation
                            && world.state.spec(task.spec()).container().image().equals(image));
            Violation.unless(!serves, "rollback exits with code 0, but %s still serves with %s", name, image);
            world.coverage.count("release undone");
        });
    }

    /** A plain rollback that follows a converged one changes nothing, unless a service was changed by hand in between. */
    void checkRepeat(ClusterState before, StackPlan plan) {
        boolean repeated = StackPhase.find(before, stack, false)
                .flatMap(Stack::current)
                .filter(current -> current.number() == lastRollback && current.result() == StackRevision.Result.SETTLED)
                .filter(current ->
                        before.services().values().noneMatch(service -> manual.everChanged.contains(service.name())))
                .isPresent();
        Violation.unless(!repeated || plan.isEmpty(), "a repeated rollback creates revision %s", plan.to());
        lastRollback = plan.to();
    }

    /** Unlike an abort, a rollback may undo manual changes, if it names them. */
    void overrideAnnounced(StackPlan plan) {
        for (PlanStep step : plan.steps()) {
            String name = step.subject().name();
            if (step instanceof PlanStep.Create
                    || plan.warnings().stream()
                            .anyMatch(text -> text.contains("manual changes to service " + name + ":"))) {
                manual.override(name);
            }
        }
    }

    void operated(Operation operation, SortedSet<ServiceId> changed, boolean wholeStack) {
        var state = world.leader.withPendingRequests();
        var names = changed.stream()
                .map(id -> state.services().get(id).orElseThrow())
                .filter(service -> !service.preDeploy())
                .map(Service::name)
                .toList();
        switch (operation) {
            case STOP -> manual.stopped.addAll(names);
            case START -> manual.stopped.removeAll(names);
            case PROMOTE -> {
                if (wholeStack) {
                    long number = StackPhase.find(state, stack, false)
                            .flatMap(Stack::current)
                            .orElseThrow()
                            .number();
                    await(
                            new Expectation(world.state.revision().next(), number, true, List.of()).forRollback(),
                            canary);
                }
            }
            case PAUSE, RESUME -> {}
        }
    }

    void scaled(Service service, int replicas, boolean changed) {
        manual.stopped.remove(service.name());
        manual.everChanged.add(service.name());
        if (changed) {
            manual.replicas.put(service.name(), replicas);
        }
    }

    /** {@code warned}: the reply said that the change joins a release, and may be rolled back with it. */
    void updated(Service service, String image, boolean warned) {
        latestRelease.clear();
        manual.everChanged.add(service.name());
        if (warned) {
            manual.images.remove(service.name());
            manual.replicas.remove(service.name());
            canary = Optional.empty();
        } else {
            manual.images.put(service.name(), image);
        }
    }

    void serviceRolledBack(Service service, boolean warned) {
        var state = world.leader.withPendingRequests();
        manual.replicas.remove(service.name());
        updated(
                service,
                state.spec(state.services().get(service.id()).orElseThrow())
                        .container()
                        .image(),
                warned);
    }

    void removed(Service service) {
        removedAny = true;
        if (StackPhase.find(world.leader.withPendingRequests(), stack, false).isEmpty()) {
            forget();
        } else if (!service.preDeploy()) {
            manual.override(service.name());
            manual.removed.add(service.name());
            manual.everChanged.add(service.name());
        }
    }

    void objectRemoved() {
        mayLackObject |= wait.filter(this::promisesRollback).isEmpty();
    }

    /** The stack was removed. */
    void forget() {
        manual.overrideAll();
        files.clear();
        converged = 0;
        lastRollback = 0;
        interrupt();
    }

    private void interrupt() {
        wait = Optional.empty();
        canary = Optional.empty();
        migrations.clear();
    }

    private void await(Expectation expected, Optional<OperatorCommand.Deploy> deploy) {
        wait = Optional.of(new Wait(expected, deploy));
        undoesLatestRelease = false;
        verdict = Optional.empty();
        nearEnd = true;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // Unchanged tables are the same object.
    public void afterStep(World world) {
        var state = world.state;
        if (state == seen && !nearEnd) {
            return;
        }
        boolean objectsChanged = state.services() != seen.services() || state.stacks() != seen.stacks();
        if (state.services() != seen.services()) {
            manual.check(world);
        }
        migrations.check();
        if (wait.isPresent() && (nearEnd || objectsChanged)) {
            follow(wait.get());
        }
        seen = state;
    }

    private void follow(Wait waiting) {
        var live = StackPhase.find(world.state, stack, false);
        boolean rolls = live.filter(found -> StackPhase.of(world.state, found) == StackPhase.ROLLING)
                .isPresent();
        nearEnd = !rolls;
        if (rolls
                && live.flatMap(Stack::current).orElseThrow().number()
                        == waiting.expected().stackRevision()) {
            return;
        }
        var status = StatusReader.read(StatusWriter.stack(world.state, stack));
        // A request that changes nothing makes no transaction here, whereas a manager stores its reply.
        var expected = waiting.expected();
        var skipped = waiting.deploy().map(OperatorCommand.Deploy::skipped).orElse(List.of());
        var verdict = Verdict.of(
                PartialStatus.of(status, skipped, expected),
                new Expectation(
                        status.revision(),
                        expected.stackRevision(),
                        expected.changed(),
                        expected.steps(),
                        List.of(),
                        expected.rollback(),
                        /* planUnknown= */ false));
        switch (verdict) {
            case Verdict.InProgress _ -> {
                nearEnd = status.phase() != StackPhase.PAUSED && !rolls;
                return;
            }
            case Verdict.Converged _ -> waiting.deploy().ifPresent(deploy -> converged(deploy, status.stackRevision()));
            case Verdict.Canary _ -> {
                waiting.deploy().ifPresent(deploy -> fileRuns(deploy.file()));
                canary = waiting.deploy();
            }
            case Verdict.RolledBack(var faults) -> rolledBack(waiting, StoredReasons.of(faults));
            case Verdict.Failed(var faults) -> failed(waiting, faults);
            case Verdict.Degraded _, Verdict.Superseded _, Verdict.Removed _ -> {}
        }
        if (verdict instanceof Verdict.Converged) {
            NoSuccessWhileCrashing.checkExit(world, expected.steps());
            if (undoesLatestRelease) {
                checkUndone();
            }
        }
        this.verdict = Optional.of(verdict);
        world.coverage.count("exit " + verdict.getClass().getSimpleName());
        wait = Optional.empty();
        nearEnd = false;
    }

    private void converged(OperatorCommand.Deploy deploy, long revision) {
        fileRuns(deploy.file());
        for (var service : running.services()) {
            if (deploy.skipped().contains(service.name())) {
                continue;
            }
            Violation.unless(
                    !deploy.prune() || deploy.file().byFullName().containsKey(service.name()),
                    "exit code 0, but %s was not pruned",
                    service.name());
            running.tasksAreCurrent(service);
            if (deploy.file().byFullName().containsKey(service.name())
                    && !manual.everChanged.contains(service.name())) {
                running.endedTasksRanAgain(service, deployedAt);
            }
        }
        var result = StackPhase.find(world.state, stack, false)
                .flatMap(Stack::current)
                .orElseThrow()
                .result();
        if (result == StackRevision.Result.PAUSED
                && !deploy.skipped().isEmpty()
                && !wait.orElseThrow().expected().changed()) {
            return; // A partial deploy without changes leaves the release of a failed, skipped service open.
        }
        Violation.unless(result == StackRevision.Result.SETTLED, "exit code 0, but the revision is %s", result);
        converged = revision;
        repaired.retainAll(deploy.skipped());
        mayLackObject = false;
    }

    private void fileRuns(StackFile file) {
        file.byFullName().forEach((name, wanted) -> {
            if (!manual.removed.contains(name) && !running.matches(name, wanted)) {
                var image = manual.images.get(name);
                boolean changedSince = image != null || manual.replicas.containsKey(name);
                Violation.unless(
                        changedSince && running.runs(name, image == null ? wanted.image : image),
                        "exit code 0, but %s does not run %s",
                        name,
                        wanted);
            }
        });
    }

    private void rolledBack(Wait waiting, String why) {
        var named = BACK_ON.matcher(why);
        Violation.unless(named.find(), "exit code 3, but the stack was not rolled back: %s", why);
        long number = Long.parseLong(named.group(1) != null ? named.group(1) : named.group(2));
        var failed = FAILED.matcher(why);
        Violation.unless(
                failed.find()
                        && Long.parseLong(failed.group(1)) >= waiting.expected().stackRevision(),
                "exit code 3 for the failure of an earlier release: %s",
                why);
        Violation.unless(number >= converged, "rolled back past revision %s, which had converged: %s", converged, why);
        // A cancelled release returns to the one before it, which may itself be unfinished or failing.
        boolean unfinished = named.group(2) != null && number != converged;
        Optional.ofNullable(files.get(number))
                .filter(_ -> !unfinished)
                .ifPresent(file -> file.byFullName()
                        .forEach((name, wanted) -> Violation.unless(
                                manual.everChanged.contains(name)
                                        || repaired.contains(name)
                                        || NOT_ROLLED_BACK
                                                .matcher(why)
                                                .results()
                                                .anyMatch(kept -> List.of(
                                                                kept.group(1).split(", "))
                                                        .contains(name))
                                        || running.matches(name, wanted),
                                "exit code 3, but %s does not run %s",
                                name,
                                wanted)));
    }

    private void failed(Wait waiting, List<Fault> faults) {
        String why = StoredReasons.of(faults);
        Violation.unless(
                removedAny || !manual.everChanged.isEmpty() || !faults.contains(new Fault.Abandoned()),
                "exit code 4, but nothing failed");
        if (!promisesRollback(waiting)
                || (mayLackObject && why.contains("which no longer exists"))
                || faults.getFirst() instanceof Fault.RevisionUndone
                || why.contains("rollback paused")) {
            return;
        }
        var good = Objects.requireNonNull(files.get(converged)).byFullName();
        waiting.deploy().orElseThrow().file().byFullName().forEach((name, wanted) -> {
            boolean stuck = world.service(name)
                    .filter(service -> !service.stopped()
                            && service.progress() instanceof Progress.Paused paused
                            && !paused.userRequested())
                    .isPresent();
            boolean isNew = good.containsKey(name) && !good.get(name).image.equals(wanted.image);
            Violation.unless(
                    !(stuck && isNew && running.runs(name, wanted.image) && !Images.good(Images.name(wanted.image))),
                    "--on-failure rollback did not roll %s back: %s",
                    name,
                    why);
        });
    }

    private boolean promisesRollback(Wait waiting) {
        return converged > 0
                && waiting.deploy()
                        .flatMap(OperatorCommand.Deploy::onFailure)
                        .equals(Optional.of(StackRevision.OnFailure.ROLLBACK))
                && waiting.expected().changed();
    }
}
