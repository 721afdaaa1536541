package io.stackctl.backup;

import io.stackctl.backup.SnapshotMatcher.Match;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

/** Plans {@code backup restore}: which snapshot replaces which volume copy, on which node. */
public final class RestorePlanner {
    /**
     * What the user asked for.
     *
     * @param target a stack, a service or a volume, by its name in the backup
     * @param exact whether the user selected one backup or one node's copy, which is then restored even if no service
     *     uses it
     */
    public record Options(String target, Optional<String> asStack, Optional<NodeId> node, boolean exact) {}

    /** The result of planning. Every restore in it has a target node. */
    public record Plan(List<PlannedRestore> restores, List<String> warnings) {}

    private final ClusterState state;
    private final Options options;
    private final BackupSources backupSources;
    private final List<BackupSource> sources;
    private final VolumeUsers users;
    private final SortedSet<String> warnings = new TreeSet<>();

    private RestorePlanner(ClusterState state, Options options) {
        this.state = state;
        this.options = options;
        this.backupSources = new BackupSources(state);
        this.sources = backupSources.volumes();
        this.users = VolumeUsers.of(state);
    }

    /**
     * Creates the plan. {@code snapshots} must contain all snapshots that match the selected time and backup ID, not
     * only the target's, because other volumes may have to be restored with it.
     */
    public static Plan plan(ClusterState state, List<BackupSnapshot> snapshots, Options options) throws RestoreRefusal {
        return new RestorePlanner(state, options).plan(snapshots);
    }

    private Plan plan(List<BackupSnapshot> snapshots) throws RestoreRefusal {
        var targetSnapshots = snapshots.stream()
                .filter(snapshot -> snapshot.kind() == Kind.VOLUME && snapshot.matches(options.target()))
                .sorted(BackupSnapshot.OLDEST_FIRST)
                .toList();
        if (targetSnapshots.isEmpty()) {
            throw new RestoreRefusal("no matching backup has a volume of " + options.target()
                    + "; see `stackctl backup ls`, and read a dump with `stackctl backup export`");
        }
        var rename = renaming(targetSnapshots.getLast());
        var available = new SnapshotMatcher(state).newestMatches(snapshots, rename);
        var names = volumesToRestore(targetSnapshots, rename, available);
        var matches = available.stream()
                .filter(match -> names.contains(match.planned().volume()) && hasDestination(match))
                .toList();
        if (matches.isEmpty()) {
            throw new RestoreRefusal("nothing can be restored: " + String.join("; ", warnings));
        }
        var restores = place(matches);
        warnAboutIncompleteRestores(restores, options.asStack().orElse(options.target()));
        return new Plan(restores, List.copyOf(warnings));
    }

    private Function<String, Optional<String>> renaming(BackupSnapshot newest) throws RestoreRefusal {
        if (options.asStack().isEmpty()) {
            return Optional::of;
        }
        var prefix = newest.stacks().stream()
                .map(stack -> stack + "_")
                .filter((options.target() + "_")::startsWith)
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(() ->
                        new RestoreRefusal(options.target() + " is not named after a stack, so --as cannot rename it"));
        return name -> Optional.of(name)
                .filter(_ -> name.startsWith(prefix))
                .map(_ -> options.asStack().orElseThrow() + "_" + name.substring(prefix.length()));
    }

    /**
     * The target's volumes, the volumes that must be restored to the same point in time, and those that were lost with
     * the same node.
     */
    private SortedSet<String> volumesToRestore(
            List<BackupSnapshot> targetSnapshots, Function<String, Optional<String>> rename, List<Match> available) {
        var saved = new TreeSet<String>();
        targetSnapshots.forEach(snapshot -> snapshot.subjects().forEach(subject -> saved.add(subject.name())));
        if (saved.contains(options.target())
                && !targetSnapshots.getLast().stacks().contains(options.target())) {
            saved.retainAll(
                    rename.apply(options.target())
                                    .filter(name -> sources.stream()
                                            .anyMatch(source -> source.names().contains(name)))
                                    .isPresent()
                            ? List.of(options.target())
                            : targetSnapshots.getLast().subjects().stream()
                                    .map(Subject::name)
                                    .toList());
        }
        var names = new TreeSet<String>();
        saved.forEach(name -> rename.apply(name)
                .ifPresentOrElse(
                        names::add,
                        () -> warnings.add(
                                "volume " + name + " is not restored, because it is not named after its stack")));
        if (!options.exact() && names.stream().anyMatch(backupSources::includes)) {
            names.removeIf(name -> !backupSources.includes(name)
                    && !rename.apply(options.target()).equals(Optional.of(name)));
        }
        for (var match : available) {
            var planned = match.planned();
            if (names.contains(planned.volume())
                    && match.replacesExistingCopy()
                    && isLost(planned.restore().from())) {
                VolumeOperations.group(
                                state, planned.volume(), planned.restore().from())
                        .stream()
                        .filter(volume -> volume.nodes().size() == 1)
                        .forEach(volume -> names.add(volume.name()));
            }
        }
        sources.stream()
                .filter(source -> !Collections.disjoint(source.names(), names))
                .toList()
                .forEach(source -> names.addAll(source.names()));
        return names;
    }

    private boolean isLost(NodeId id) {
        return state.nodes()
                .get(id)
                .filter(node -> node.status().state() != Node.State.DOWN)
                .isEmpty();
    }

    /**
     * Whether the backed-up copy should be restored. A copy that matches no current replica or node is restored only if
     * the user selects it and names a target node.
     */
    private boolean hasDestination(Match match) {
        var name = match.planned().volume();
        var restore = match.planned().restore();
        boolean perNode =
                users.isGlobal(name) && VolumeCopy.replica(restore.copy()).isEmpty();
        if ((options.exact() && options.node().isPresent())
                || (perNode
                        ? match.replacesExistingCopy() && !isLost(restore.from())
                        : match.replacesExistingCopy()
                                || VolumeCopy.volume(state, name).nodes().isEmpty())) {
            return true;
        }
        warnings.add("the copy of volume " + name + " from node " + restore.hostname()
                + " is not restored, because no task would use it; to restore it, add --from " + restore.hostname()
                + " --node NODE");
        return false;
    }

    private List<PlannedRestore> place(List<Match> matches) throws RestoreRefusal {
        var unplaced = matches.stream().map(Match::planned).toList();
        var added = matches.stream()
                .filter(match -> !match.replacesExistingCopy())
                .map(Match::planned)
                .toList();
        var placement = new RestorePlacement(state, unplaced);
        var placed = new ArrayList<PlannedRestore>();
        for (var group : RestorePlacement.groups(state, unplaced)) {
            var from = group.getFirst().restore().from();
            boolean sourceCopyExists = !added.containsAll(group) && !isLost(from);
            var node = options.node().isPresent()
                    ? options.node().get()
                    : sourceCopyExists ? from : placement.choose(group);
            if (!sourceCopyExists || !node.equals(from)) {
                checkRelocation(placement, group, node, sourceCopyExists);
            }
            var targets = placement.assign(group, node);
            for (int index = 0; index < group.size(); index++) {
                var planned = targets.get(index);
                var restore = planned.restore();
                // A new copy replaces no existing copy, so set its source node to the target node.
                placed.add(
                        added.contains(group.get(index))
                                ? new PlannedRestore(
                                        planned.volume(),
                                        new Restore(
                                                restore.repository(),
                                                restore.snapshot(),
                                                restore.directory(),
                                                restore.copy(),
                                                restore.hostname(),
                                                node,
                                                restore.to(),
                                                0,
                                                ""))
                                : planned);
            }
        }
        if (placed.stream()
                        .map(planned -> new VolumeCopy(planned.volume(), planned.node()))
                        .distinct()
                        .count()
                < placed.size()) {
            throw new RestoreRefusal(
                    "one node cannot hold several copies of a volume; select one copy with --from NODE");
        }
        return placed;
    }

    private void checkRelocation(
            RestorePlacement placement, List<PlannedRestore> group, NodeId id, boolean sourceCopyExists)
            throws RestoreRefusal {
        var hostname = VolumeReasons.name(state, id);
        var node = state.nodes()
                .get(id)
                .filter(Node::takesNewTasks)
                .orElseThrow(() -> new RestoreRefusal("node " + hostname + " is not ready and active"));
        var obstacle = placement
                .conflictingVolume(group, id)
                .map(name -> "node " + hostname + " has another copy of volume " + name
                        + "; choose another node, or select one copy with --from NODE");
        if (obstacle.isPresent()) {
            throw new RestoreRefusal(obstacle.get());
        }
        placement
                .serviceExcludingNode(group, node)
                .ifPresent(service -> warnings.add("the placement constraints of service " + service + " exclude node "
                        + hostname + "; its tasks wait until you change them"));
        for (var planned : group) {
            for (var other : VolumeOperations.group(
                    state, planned.volume(), planned.restore().from())) {
                if (group.stream().noneMatch(restored -> restored.volume().equals(other.name()))) {
                    var problem = "volume " + other.name() + " must be on the same node as " + planned.volume()
                            + ", but is not restored; ";
                    if (sourceCopyExists) {
                        throw new RestoreRefusal(
                                problem + "restore without --node, and then " + VolumeReasons.move(planned.volume()));
                    }
                    warnings.add(problem + "its tasks wait until you " + VolumeReasons.lost(other.name()));
                }
            }
        }
    }

    private void warnAboutIncompleteRestores(List<PlannedRestore> restores, String stack) {
        for (var source : sources) {
            var sourceRestores = restores.stream()
                    .filter(planned -> source.names().contains(planned.volume())
                            && source.node()
                                    .equals(Optional.of(planned.restore().from())))
                    .toList();
            if (sourceRestores.stream()
                            .map(planned -> planned.restore().snapshot())
                            .distinct()
                            .count()
                    > 1) {
                warnings.add(
                        "volumes " + String.join(", ", source.names()) + " come from backups taken at different times");
            }
            if (!sourceRestores.isEmpty() || (source.stacks().contains(stack) && stack.equals(options.target()))) {
                source.names().stream()
                        .filter(name -> sourceRestores.stream()
                                .noneMatch(planned -> planned.volume().equals(name)))
                        .forEach(name -> warnings.add("volume " + name + " on node "
                                + VolumeReasons.name(state, source.node().orElseThrow())
                                + " has no matching backup, and stays as it is"));
            }
        }
    }
}
