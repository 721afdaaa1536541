package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.Release;
import io.stackctl.release.ReservedSpecs;
import io.stackctl.spec.DnsName;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Plans the first half of a deploy with pre-deploy commands. Its transaction stores the revision's specs, networks,
 * secrets and configs and creates a job for each command, but changes none of the stack's services. {@link
 * WaitingRevision} plans the second half.
 */
final class PreDeploys {
    private static final String SUFFIX = "-pre-deploy";

    private final PlanDraft draft;
    private final List<PlannedService> servicesWithCommands;

    final List<String> warnings = new ArrayList<>();

    PreDeploys(PlanDraft draft) {
        this.draft = draft;
        this.servicesWithCommands = draft.planned.stream()
                .filter(planned -> !planned.spec().preDeploy().isEmpty() && planned.changesVersion())
                .filter(planned -> planned.before().isEmpty() || planned.replacesTasks())
                .toList();
    }

    /** The default name of the job that runs the service's command. */
    static String name(String service) {
        return name(service, SUFFIX);
    }

    private static String name(String service, String suffix) {
        return service.substring(0, Math.min(service.length(), DnsName.LONGEST - suffix.length())) + suffix;
    }

    /**
     * Returns the service update to perform after the pre-deploy commands, or empty if there are no commands to run.
     */
    Optional<StackRevision.PendingDeploy> deferredUpdate() {
        return servicesWithCommands.isEmpty()
                ? Optional.empty()
                : Optional.of(new StackRevision.PendingDeploy(
                        draft.options().canary(),
                        LeftSchedules.of(draft).stream().map(Service::name).toList()));
    }

    /** The commands of earlier deploys that may still be running while this deploy runs its own. */
    List<Hazard> hazards() {
        return servicesWithCommands.isEmpty() ? List.of() : LostRuns.hazardsOfCommands(draft);
    }

    /** Returns all changes of the deploy's transaction. Adds a refusal to the draft for a job that cannot be placed. */
    List<Change> changes(Stack revised) {
        var changes = new ArrayList<Change>();
        Owners.services(draft.state(), draft.stackId())
                .filter(Service::preDeploy)
                .forEach(old -> changes.add(new Change.PutService(
                        old.markedForRemoval(draft.context().now()))));
        draft.changes.stream()
                .filter(change -> servicesWithCommands.isEmpty() || !(change instanceof Change.PutService))
                .forEach(changes::add);
        changes.add(new Change.PutStack(revised));
        if (servicesWithCommands.isEmpty()) {
            long revision = revised.current().orElseThrow().number();
            LeftSchedules.of(draft)
                    .forEach(live -> changes.add(
                            LeftSchedules.stop(live, revision, draft.context().now())));
        } else {
            changes.addAll(StoppedServices.deferStarts(draft));
            changes.addAll(jobs(Release.of(draft.state().with(changes), revised).orElseThrow()));
        }
        return changes;
    }

    private List<Change> jobs(Release release) {
        var taken = new TreeSet<String>();
        Owners.services(release.cluster()).forEach(service -> taken.add(service.name()));
        ReservedSpecs.reserved(release.cluster())
                .forEach(claim -> taken.add(claim.spec().name()));
        SortedSet<String> repairs = planRepairs(release);
        var dependencies = new PreDeployDependencies(release, repairs);
        var changes = new ArrayList<Change>();
        for (var planned : servicesWithCommands) {
            var source = planned.spec();
            var command = RunOnce.arguments(source.container().command(), source.preDeploy());
            var once = RunOnce.like(source, freeName(source.name(), taken), command, new Mode.ReplicatedJob(1, 1));
            var spec = once.withRepairs(List.copyOf(repairs))
                    .withDependencies(dependencies.awaitedBy(planned.after().spec()));
            var job = draft.newService(
                            draft.newKey(), spec, ServiceTransition.of(draft).newRollout(spec))
                    .asPreDeploy();
            changes.add(new Change.PutSpec(job.spec(), spec));
            changes.add(new Change.PutService(job));
            if (!draft.options().allowPending()) {
                PlacementCheck.checkDerivedJob(draft, release.cluster().with(changes), job);
            }
            dependencies
                    .portBlockedDependencies(planned.after().spec())
                    .forEach(key -> warnings.add(
                            "x-pre-deploy of %s runs before its dependency %s starts, because a service of the previous release still has that service's published port"
                                    .formatted(
                                            source.name(),
                                            release.cluster().spec(key).name())));
        }
        return changes;
    }

    /** Returns the full names of the {@link DependencyRepairs}, and announces them. */
    private SortedSet<String> planRepairs(Release release) {
        var dependencies = new PreDeployDependencies(release, new TreeSet<>());
        var dependents = new TreeMap<SpecKey, List<String>>();
        for (PlannedService planned : servicesWithCommands) {
            for (SpecKey key : dependencies.needingRepair(planned.after().spec())) {
                dependents
                        .computeIfAbsent(key, _ -> new ArrayList<>())
                        .add(planned.spec().name());
            }
        }
        var repairs = new TreeSet<String>();
        dependents.forEach((key, names) -> {
            String name = release.cluster().spec(key).name();
            String commands = "x-pre-deploy of " + String.join(" and ", names);
            Optional<Service> obstacle = DependencyRepairs.obstacle(release, key);
            if (obstacle.isPresent()) {
                warnings.add(
                        "service %s is failing, but cannot be updated before %s, because that would change a published port, a volume or project files that %s uses; if the command needs it, first deploy these two services alone, with --no-deps and --service"
                                .formatted(name, commands, obstacle.get().name()));
                return;
            }
            repairs.add(name);
            warnings.add(
                    "service %s is failing, so it is updated before %s; that update is not rolled back if the service or the command then fails"
                            .formatted(name, commands));
        });
        draft.planned.stream()
                .filter(planned -> repairs.contains(planned.spec().name())
                        && planned.after().canary().isPresent())
                .forEach(this::describeWithoutCanary);
        return repairs;
    }

    /** A canary does not limit a repair, so its step must count every task. */
    private void describeWithoutCanary(PlannedService planned) {
        Service whole = planned.after().withCanary(Optional.empty());
        Effect effect = Effects.of(draft.state(), whole, planned.liveSpec().orElseThrow(), planned.spec());
        draft.steps.replaceAll(step ->
                step instanceof PlanStep.Change change && change.subject().equals(Subject.of(whole))
                        ? new PlanStep.Change(change.subject(), change.fields(), effect)
                        : step);
    }

    private static String freeName(String service, SortedSet<String> taken) {
        var name = name(service);
        for (int number = 2; !taken.add(name); number++) {
            name = name(service, SUFFIX + "-" + number);
        }
        return name;
    }
}
