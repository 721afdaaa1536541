package io.stackctl.simulation.operator;

import io.stackctl.backup.BackupCoverage;
import io.stackctl.backup.BackupSources;
import io.stackctl.backup.CoverageGap;
import io.stackctl.cluster.BackupRepository;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Slot;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.TaskKey;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.ObjectKind;
import io.stackctl.plan.PlanStep;
import io.stackctl.plan.StackPlan;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.DataStays;
import io.stackctl.simulation.invariant.Invariant;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeUsers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Every task writes numbered records to its mounts. The replica's next task must find each of them at the same path,
 * unless the cluster announced the loss or the operator gave the data up.
 */
public final class DataLedger implements Invariant {
    public static final BackupRepository REPOSITORY = new BackupRepository(
            "offsite",
            "id",
            "/offsite",
            Bytes.of(new byte[0]),
            BackupRepository.Mode.READ_WRITE,
            Optional.of("schedule=@daily"));
    private static final int COMMITS_PER_COVERAGE_CHECK = 16;

    /** Where a path of a container leads: a file in one copy of a volume. */
    private record Location(String volume, int dataSet, String file) {}

    private record Entry(int number, String service, SpecKey writer, String path, Location location, Instant at) {}

    /** A test clears this to simulate a planner that names no loss. */
    public boolean readsAnnouncements = true;

    private final DataStays disks;

    /** The records that each replica, such as {@code a_db.1}, has written or has seen. */
    private final Map<String, List<Entry>> entries = new TreeMap<>();

    /** The first name of each renamed service. */
    private final Map<String, String> origins = new TreeMap<>();

    private final Set<String> services = new TreeSet<>();
    private final Set<String> announcements = new TreeSet<>();
    private final Set<String> unplannedStacks = new TreeSet<>();
    private int records;
    private int commits;

    DataLedger(DataStays disks) {
        this.disks = disks;
    }

    void deployed(StackFile file, StackPlan plan) {
        planned(plan);
        file.byFullName().forEach((name, service) -> {
            var former = file.stack() + "_" + service.formerName;
            if (services.add(name) && removes(plan, former)) {
                origins.put(name, origins.getOrDefault(former, former));
            } else if (creates(plan, name) && (prunes(plan) || origins.containsKey(name))) {
                // It need not continue the service that had its name before, which may itself have been a failed
                // rename.
                origins.put(name, name + "#" + ++records);
            }
        });
        // A name that returns beside its renamed self belongs to another service.
        var seen = new TreeSet<String>();
        for (var name : file.byFullName().keySet()) {
            if (!seen.add(origins.getOrDefault(name, name))) {
                entries.keySet().removeIf(replica -> replica.startsWith(origins.getOrDefault(name, name) + "."));
                origins.put(name, name + "#" + ++records);
            }
        }
    }

    private static boolean creates(StackPlan plan, String service) {
        return plan.steps().stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Create && step.subject().name().equals(service));
    }

    private static boolean prunes(StackPlan plan) {
        return plan.steps().stream()
                .anyMatch(step ->
                        step instanceof PlanStep.Remove && step.subject().kind() == ObjectKind.SERVICE);
    }

    private static boolean removes(StackPlan plan, String service) {
        return plan.steps().stream()
                .anyMatch(step -> step instanceof PlanStep.Remove
                        && step.subject().kind() == ObjectKind.SERVICE
                        && step.subject().name().equals(service));
    }

    void planned(StackPlan plan) {
        announced(plan.dataLoss().stream().map(DataLoss::message).toList());
    }

    void announced(List<String> texts) {
        if (readsAnnouncements) {
            announcements.addAll(texts);
        }
    }

    /** A standby lacks the records after {@code copiedAt}. The cluster has promised those up to {@code announced}. */
    void failedOver(String volume, Instant copiedAt, Instant announced) {
        Violation.unless(
                !announced.isAfter(copiedAt),
                "the standby of %s is from %s, but was announced as %s",
                volume,
                copiedAt,
                announced);
        entries.values()
                .forEach(written -> written.removeIf(entry ->
                        entry.location().volume().equals(volume) && entry.at().isAfter(copiedAt)));
    }

    /** Docker's CLI has no plan, and removes services without asking the cluster what that means. */
    void deployedWithDocker(StackFile file) {
        unplannedStacks.add(file.stack());
    }

    /** An automatic rollback has no client, so its revision's message names the losses. */
    @Override
    public void committed(World world, List<Change> changes) {
        for (var change : changes) {
            if (change instanceof Change.PutStack(var stack)) {
                stack.current().ifPresent(revision -> announced(List.of(revision.message())));
            } else if (change instanceof Change.PutService(var service)
                    && changes.stream().noneMatch(Change.PutStack.class::isInstance)) {
                // A service that rolls back on its own has no plan, and gives up what the failed version wrote.
                entries.values()
                        .forEach(written -> written.removeIf(
                                entry -> entry.writer().service().equals(service.id())
                                        && entry.writer().version().compareTo(service.version()) > 0));
            }
        }
    }

    @Override
    public void beforeStart(World world, NodeId node, TaskKey key) {
        var task = world.state.tasks().get(key).filter(Task::occupiesSlot);
        if (task.isEmpty()) {
            return;
        }
        var spec = world.state.spec(task.get().spec());
        if (spec.mode().job() || RunOnce.source(spec).isPresent()) {
            return;
        }
        var replica = origins.getOrDefault(spec.name(), spec.name()) + "."
                + task.get().slot().suffix();
        var visible = new ArrayList<Entry>();
        for (var entry : entries.getOrDefault(replica, List.of())) {
            var found = locate(spec, task.get().slot(), node, entry.path());
            if (found.equals(Optional.of(entry.location()))) {
                world.coverage.count(
                        entry.service().equals(spec.name()) ? "record read" : "record read after a rename");
                visible.add(entry);
            } else {
                Violation.unless(
                        mayBeLost(world, task.get(), entry, found),
                        "%s of %s cannot read %s, and no plan said so; the path leads to %s",
                        key,
                        spec.name(),
                        entry,
                        found);
            }
        }
        write(task.get(), spec, node, world.now, visible);
        entries.put(replica, visible);
    }

    @Override
    public void afterCommit(World world) {
        // A sample keeps the simulation fast.
        if (records > 0 && ++commits % COMMITS_PER_COVERAGE_CHECK == 0) {
            checkBackupCoverage(world);
        }
    }

    /** With a default schedule, whatever a running task writes is backed up on its node, or is listed with a true reason. */
    public static void checkBackupCoverage(World world) {
        var state = world.state.with(List.of(new Change.PutBackupRepository(REPOSITORY)));
        var sources = new BackupSources(state);
        var saved = sources.all();
        for (var task : world.tasks()) {
            if (task.phase() != Phase.RUNNING || VolumeOperations.isLost(state, task)) {
                continue;
            }
            var node = task.node().orElseThrow();
            for (var mount :
                    DataStays.volumes(state.spec(task.spec()), task.slot()).toList()) {
                var name = mount.name().orElseThrow();
                if (mount.readOnly()
                        || saved.stream()
                                .anyMatch(source -> source.names().contains(name)
                                        && source.node().equals(task.node()))) {
                    continue;
                }
                var reason = whyUncovered(state, mount, node);
                var row = name.replaceFirst("(.*)_" + ServiceFile.DATA_DIRECTORY, "/srv/$1");
                var gaps = BackupCoverage.gaps(state, sources);
                Violation.unless(
                        gaps.stream()
                                .anyMatch(gap -> gap.name().equals(row)
                                        && gap.nodes().contains(node)
                                        && reason.equals(Optional.of(gap.reason()))),
                        "%s writes %s on %s without a backup; expected the reason %s in %s",
                        task.key(),
                        name,
                        node,
                        reason,
                        gaps);
            }
        }
    }

    private static Optional<CoverageGap.Reason> whyUncovered(ClusterState state, MountSpec.Volume mount, NodeId node) {
        var name = mount.name().orElseThrow();
        if (mount.disposable()) {
            return Optional.of(CoverageGap.Reason.DISPOSABLE);
        }
        if (name.endsWith(ServiceFile.DATA_DIRECTORY)) {
            return Optional.of(CoverageGap.Reason.HOST_PATH);
        }
        if (new SharedStorage(state).nodesReporting(name).contains(node)) {
            return Optional.of(CoverageGap.Reason.SHARED_STORAGE);
        }
        return state.volumes()
                .get(name)
                .filter(volume -> volume.copies().containsKey(node) && !volume.isOn(node))
                .map(_ -> CoverageGap.Reason.OLD_COPY);
    }

    /** One record in each mount, and one in the directory that a nested mount may later cover. */
    private void write(Task task, ServiceSpec spec, NodeId node, Instant now, List<Entry> written) {
        for (var mount : DataStays.volumes(spec).toList()) {
            for (var path : List.of(mount.target() + "/file", mount.target() + ServiceFile.NESTED + "/file")) {
                boolean known = written.stream().anyMatch(entry -> entry.path().equals(path));
                if (!known && !mount.readOnly()) {
                    locate(spec, task.slot(), node, path)
                            .ifPresent(location ->
                                    written.add(new Entry(++records, spec.name(), task.spec(), path, location, now)));
                }
            }
        }
    }

    /** Empty if the path is not in a volume that keeps its data. A global service's slot never changes its node. */
    private Optional<Location> locate(ServiceSpec spec, Slot slot, NodeId node, String path) {
        return DataStays.volumes(spec, slot)
                .filter(mount -> path.startsWith(mount.target() + "/"))
                .max(Comparator.comparingInt(mount -> mount.target().length()))
                .filter(mount -> !mount.disposable())
                .map(mount -> new Location(
                        mount.name().orElseThrow(),
                        spec.mode().onEachNode() ? 0 : disks.data(mount.name().orElseThrow(), node),
                        path.substring(mount.target().length())));
    }

    private boolean mayBeLost(World world, Task task, Entry entry, Optional<Location> found) {
        var volume = entry.location().volume();
        var name = world.state.spec(task.spec()).name();
        if (wasForgottenWithItsService(world, task, entry, found) || disks.wasGivenUp(volume)) {
            return true;
        }
        boolean announced = announcements.stream()
                .anyMatch(text -> text.matches(".*volume " + volume + "\\b.*")
                        && (text.contains(entry.service() + ":") || text.contains(name + ":")));
        if (announced) {
            world.coverage.count("loss announced");
        }
        // Nothing distinguishes a rename that also drops a mount from the removal of one of the volume's services.
        boolean shared = !name.equals(entry.service())
                && found.isEmpty()
                && !VolumeUsers.of(world.state).names(volume).stream().allMatch(entry.service()::equals);
        return announced
                || shared
                || unplannedStacks.contains(name.substring(0, name.indexOf('_')))
                || neverTookOver(world, task, entry);
    }

    /** After a removal, the cluster knows which volumes a replicated service had, but not their paths, and nothing of a global service. */
    private static boolean wasForgottenWithItsService(World world, Task task, Entry entry, Optional<Location> found) {
        var spec = world.state.spec(task.spec());
        var volume = entry.location().volume();
        boolean moved = DataStays.volumes(spec).anyMatch(mount -> mount.name().equals(Optional.of(volume)))
                && found.filter(location -> location.volume().equals(volume)
                                && location.file().equals(entry.location().file()))
                        .isEmpty();
        return world.state
                        .services()
                        .get(entry.writer().service())
                        .filter(writer -> !writer.removing())
                        .isEmpty()
                && (moved || spec.mode().onEachNode());
    }

    /** The writer's update failed without a rollback of the stack, and the slot continues with what it had before. */
    private static boolean neverTookOver(World world, Task task, Entry entry) {
        var service = world.state.services().get(task.service()).orElseThrow();
        return !entry.writer().service().equals(task.service())
                ? entry.writer().service().compareTo(task.service()) > 0
                : entry.writer().version().compareTo(task.version()) > 0
                        && (!task.version().equals(service.version())
                                || service.stack()
                                        .flatMap(world.state.stacks()::get)
                                        .flatMap(Stack::current)
                                        .flatMap(StackRevision::restores)
                                        .isEmpty());
    }
}
