package io.stackctl.backup;

import io.stackctl.backup.SnapshotMatcher.Match;
import io.stackctl.cluster.BackupStatus.Kind;
import io.stackctl.cluster.BackupStatus.Subject;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.LocalVolume.Restore;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeOperations;
import io.stackctl.volume.VolumeReasons;
import io.stackctl.volume.VolumeUsers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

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

    /**
     * The result of planning. Every restore in it has a target node.
     *
     * @param withoutBackup the volumes that the user expects back, but that have a copy with no matching backup
     */
    public record Plan(List<PlannedRestore> restores, List<String> warnings, List<String> withoutBackup) {}

    /** Maps names in the backup to names in the cluster. Both prefixes are empty without {@code --as}. */
    private record Renaming(String oldPrefix, String newPrefix) {
        /** Returns empty for a name without the old prefix. */
        Optional<String> apply(String name) {
            if (!name.startsWith(oldPrefix)) {
                return Optional.empty();
            }
            return Optional.of(newPrefix + name.substring(oldPrefix.length()));
        }
    }

    private final ClusterState state;
    private final Options options;
    private final BackupSources backupSources;
    private final List<BackupSource> sources;
    private final VolumeUsers users;
    private final SortedSet<String> warnings = new TreeSet<>();
    private final SortedSet<String> withoutBackup = new TreeSet<>();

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
        List<BackupSnapshot> targetSnapshots = SnapshotChoice.ofTarget(state, snapshots, options.target()).stream()
                .filter(snapshot -> snapshot.kind() == Kind.VOLUME)
                .sorted(BackupSnapshot.OLDEST_FIRST)
                .toList();
        if (targetSnapshots.isEmpty()) {
            throw new RestoreRefusal("no matching backup has a volume of " + options.target()
                    + "; see `stackctl backup ls`, and read a dump with `stackctl backup export`");
        }
        Renaming renaming = renaming(targetSnapshots.getLast());
        List<Match> available = new SnapshotMatcher(state).newestMatches(snapshots, renaming::apply);
        SortedSet<String> volumes = selectTargetVolumes(targetSnapshots, renaming);
        addVolumesLostWithSameNode(volumes, available);
        volumes.addAll(volumesBackedUpWith(volumes));
        List<Match> matches = withoutRenamedDirectories(selectCopies(volumes, available), snapshots);
        if (matches.isEmpty()) {
            throw new RestoreRefusal("nothing can be restored: " + String.join("; ", warnings));
        }
        List<PlannedRestore> restores = place(matches);
        warnAboutIncompleteRestores(restores);
        warnAboutOmittedVolumes(available, renaming);
        for (PlannedRestore planned : restores) {
            warnAboutOrigin(planned, planned.snapshotIn(snapshots).orElseThrow());
            warnIfUnmounted(planned.volume());
            warnAboutOtherStacks(planned.volume());
        }
        return new Plan(restores, List.copyOf(warnings), List.copyOf(withoutBackup));
    }

    private Renaming renaming(BackupSnapshot newest) throws RestoreRefusal {
        if (options.asStack().isEmpty()) {
            return new Renaming("", "");
        }
        String prefix = newest.stacks().stream()
                .map(stack -> stack + "_")
                .filter((options.target() + "_")::startsWith)
                .max(Comparator.comparingInt(String::length))
                .orElseThrow(() ->
                        new RestoreRefusal(options.target() + " is not named after a stack, so --as cannot rename it"));
        return new Renaming(prefix, options.asStack().get() + "_");
    }

    /** Returns the target's volumes by their names in the cluster, and warns about those that cannot be renamed. */
    private SortedSet<String> selectTargetVolumes(List<BackupSnapshot> targetSnapshots, Renaming renaming) {
        Optional<String> renamedTarget = renaming.apply(options.target());
        SortedSet<String> volumes = new TreeSet<>();
        for (String saved : savedVolumesOfTarget(targetSnapshots, renamedTarget)) {
            Optional<String> renamed = renaming.apply(saved);
            if (renamed.isPresent()) {
                volumes.add(renamed.get());
            } else {
                warnings.add("volume " + saved + " is not restored, because it is not named after its stack");
            }
        }
        boolean targetInUse = volumes.stream().anyMatch(backupSources::includes);
        if (targetInUse && !options.exact()) {
            // Leave out the volumes that are no longer mounted or backed up, unless the user named one.
            volumes.removeIf(name -> !backupSources.includes(name) && !renamedTarget.equals(Optional.of(name)));
        }
        return volumes;
    }

    private Collection<String> savedVolumesOfTarget(
            List<BackupSnapshot> targetSnapshots, Optional<String> renamedTarget) {
        BackupSnapshot newest = targetSnapshots.getLast();
        SortedSet<String> saved = new TreeSet<>();
        targetSnapshots.forEach(snapshot -> saved.addAll(volumesIn(snapshot)));
        boolean targetIsVolume =
                saved.contains(options.target()) && !newest.stacks().contains(options.target());
        if (!targetIsVolume) {
            return List.copyOf(saved);
        }
        if (renamedTarget.isPresent() && isBackedUpNow(renamedTarget.get())) {
            return List.of(options.target());
        }
        // No current service shows which volumes belong with this one, so the snapshot decides.
        return volumesIn(newest);
    }

    private static List<String> volumesIn(BackupSnapshot snapshot) {
        return snapshot.subjects().stream().map(Subject::name).toList();
    }

    private boolean isBackedUpNow(String volume) {
        return sources.stream().anyMatch(source -> source.names().contains(volume));
    }

    /** Adds the volumes that must share a node with a lost copy, and had their only copy on that node. */
    private void addVolumesLostWithSameNode(SortedSet<String> volumes, List<Match> available) {
        for (Match match : available) {
            String name = match.planned().volume();
            NodeId from = match.planned().restore().from();
            boolean replacesLostCopy = match.replacesExistingCopy() && isLost(from);
            if (!volumes.contains(name) || !replacesLostCopy) {
                continue;
            }
            for (LocalVolume colocated : VolumeOperations.group(state, name, from)) {
                if (colocated.nodes().size() == 1) {
                    volumes.add(colocated.name());
                }
            }
        }
    }

    /** Volumes that go into one snapshot must be restored to the same point in time. */
    private List<String> volumesBackedUpWith(SortedSet<String> volumes) {
        return sources.stream()
                .filter(source -> !Collections.disjoint(source.names(), volumes))
                .flatMap(source -> source.names().stream())
                .toList();
    }

    private boolean isLost(NodeId id) {
        Optional<Node> node = state.nodes().get(id);
        return node.isEmpty() || node.get().status().state() == Node.State.DOWN;
    }

    /** Returns the volumes' copies that have a destination, and warns about the others. */
    private List<Match> selectCopies(SortedSet<String> volumes, List<Match> available) {
        List<Match> selected = new ArrayList<>();
        for (Match match : available) {
            String name = match.planned().volume();
            if (!volumes.contains(name)) {
                continue;
            }
            if (hasDestination(match)) {
                selected.add(match);
            } else {
                String hostname = match.planned().restore().hostname();
                warnings.add("the copy of volume " + name + " from node " + hostname
                        + " is not restored, because no task would use it; to restore it, add --from " + hostname
                        + " --node NODE");
            }
        }
        return selected;
    }

    /**
     * Whether the backed-up copy should be restored. A copy that matches no current replica or node is restored only if
     * the user selects it and names a target node.
     */
    private boolean hasDestination(Match match) {
        if (options.exact() && options.node().isPresent()) {
            return true;
        }
        String name = match.planned().volume();
        Restore restore = match.planned().restore();
        boolean belongsToNode =
                users.isGlobal(name) && VolumeCopy.replica(restore.copy()).isEmpty();
        if (belongsToNode) {
            return match.replacesExistingCopy() && !isLost(restore.from());
        }
        return match.replacesExistingCopy()
                || VolumeCopy.volume(state, name).nodes().isEmpty();
    }

    /** Another stack's directory has the same path, so restoring it could overwrite the original. */
    private List<Match> withoutRenamedDirectories(List<Match> matches, List<BackupSnapshot> snapshots) {
        List<Match> kept = new ArrayList<>();
        for (Match match : matches) {
            String saved = match.planned().restore().directory();
            Optional<String> path =
                    match.planned().snapshotIn(snapshots).orElseThrow().hostPath(saved);
            if (path.isPresent() && !saved.equals(match.planned().volume())) {
                warnings.add("host directory " + path.get() + " is not restored, because --as cannot rename it");
            } else {
                kept.add(match);
            }
        }
        return kept;
    }

    private List<PlannedRestore> place(List<Match> matches) throws RestoreRefusal {
        List<PlannedRestore> unplaced = matches.stream().map(Match::planned).toList();
        List<PlannedRestore> newCopies = matches.stream()
                .filter(match -> !match.replacesExistingCopy())
                .map(Match::planned)
                .toList();
        var placement = new RestorePlacement(state, unplaced);
        var placed = new ArrayList<PlannedRestore>();
        for (List<PlannedRestore> group : RestorePlacement.groups(state, unplaced)) {
            boolean sourceCopyExists = !newCopies.containsAll(group)
                    && !isLost(group.getFirst().restore().from());
            List<PlannedRestore> assigned = placement.assign(group, chooseNode(placement, group, sourceCopyExists));
            for (int index = 0; index < group.size(); index++) {
                PlannedRestore planned = assigned.get(index);
                placed.add(newCopies.contains(group.get(index)) ? planned.asNewCopy() : planned);
            }
        }
        long destinations = placed.stream()
                .map(planned -> new VolumeCopy(planned.volume(), planned.node()))
                .distinct()
                .count();
        if (destinations < placed.size()) {
            throw new RestoreRefusal(
                    "one node cannot hold several copies of a volume; select one copy with --from NODE");
        }
        return placed;
    }

    private NodeId chooseNode(RestorePlacement placement, List<PlannedRestore> group, boolean sourceCopyExists)
            throws RestoreRefusal {
        NodeId from = group.getFirst().restore().from();
        Optional<NodeId> requested = options.node();
        if (sourceCopyExists && (requested.isEmpty() || requested.get().equals(from))) {
            return from;
        }
        NodeId node = requested.isPresent() ? requested.get() : chooseFreeNode(placement, group);
        checkNewNode(placement, group, node);
        checkVolumesLeftBehind(group, sourceCopyExists);
        return node;
    }

    private NodeId chooseFreeNode(RestorePlacement placement, List<PlannedRestore> group) throws RestoreRefusal {
        try {
            return placement.choose(group);
        } catch (RestoreRefusal refusal) {
            if (includesVolume(group, options.target())) {
                throw refusal;
            }
            throw new RestoreRefusal(refusal.getMessage()
                    + ", or restore the other volumes one by one with `stackctl backup restore --from "
                    + group.getFirst().restore().hostname() + " VOLUME`");
        }
    }

    private void checkNewNode(RestorePlacement placement, List<PlannedRestore> group, NodeId id) throws RestoreRefusal {
        String hostname = VolumeReasons.name(state, id);
        Node node = state.nodes()
                .get(id)
                .filter(Node::takesNewTasks)
                .orElseThrow(() -> new RestoreRefusal("node " + hostname + " is not ready and active"));
        Optional<String> conflictingVolume = placement.conflictingVolume(group, id);
        if (conflictingVolume.isPresent()) {
            throw new RestoreRefusal("node " + hostname + " has another copy of volume " + conflictingVolume.get()
                    + "; choose another node, or select one copy with --from NODE");
        }
        Optional<String> excludingService = placement.serviceExcludingNode(group, node);
        if (excludingService.isPresent()) {
            warnings.add("the placement constraints of service " + excludingService.get() + " exclude node " + hostname
                    + "; its tasks wait until you change them");
        }
    }

    /** Refuses to separate volumes that must share a node, and only warns if the source copy is lost. */
    private void checkVolumesLeftBehind(List<PlannedRestore> group, boolean sourceCopyExists) throws RestoreRefusal {
        for (PlannedRestore planned : group) {
            for (LocalVolume other : VolumeOperations.group(
                    state, planned.volume(), planned.restore().from())) {
                if (includesVolume(group, other.name())) {
                    continue;
                }
                String problem = "volume " + other.name() + " must be on the same node as " + planned.volume()
                        + ", but is not restored; ";
                if (sourceCopyExists) {
                    throw new RestoreRefusal(problem + "restore without --node, and then "
                            + VolumeRemedies.of(
                                            state,
                                            planned.volume(),
                                            planned.restore().from())
                                    .move());
                }
                warnings.add(problem + "its tasks wait until you "
                        + VolumeRemedies.of(
                                        state, other.name(), planned.restore().from())
                                .forget());
            }
        }
    }

    private void warnAboutOrigin(PlannedRestore planned, BackupSnapshot snapshot) {
        if (!snapshot.isInHistoryOf(state)) {
            warnings.add("backup " + snapshot.backupId() + " was taken by another cluster, " + snapshot.origin());
        }
        if (planned.restoresDeletedVolume(state, snapshot)) {
            warnings.add("backup " + snapshot.backupId() + " has the data from before volume "
                    + planned.restore().directory() + " was deleted or abandoned");
        }
    }

    /** Names the stacks that lose their current data, unless the command itself names the only one. */
    private void warnAboutOtherStacks(String volume) {
        List<String> stacks = users.of(volume).stream()
                .map(user -> BackupSource.stack(user.spec()))
                .filter(stack -> !stack.isEmpty())
                .distinct()
                .sorted()
                .toList();
        String named = options.asStack().orElse(options.target());
        if (!stacks.stream().allMatch(stack -> (named + "_").startsWith(stack + "_")) || stacks.size() > 1) {
            warnings.add("restoring volume " + volume + " replaces the data of "
                    + stacks.stream().map(stack -> "stack " + stack).collect(Collectors.joining(" and "))
                    + ", and stops the tasks that mount it: " + String.join(", ", users.names(volume)));
        }
    }

    private void warnIfUnmounted(String volume) {
        if (options.asStack().isEmpty() && users.of(volume).isEmpty()) {
            warnings.add("no service mounts volume " + volume
                    + "; if it was renamed, copy the restored data with `stackctl volume export " + volume
                    + " | stackctl volume import --replace NEW_NAME`, which keeps the data that it replaces");
        }
    }

    private void warnAboutIncompleteRestores(List<PlannedRestore> all) {
        for (BackupSource source : sources) {
            NodeId node = source.node().orElseThrow();
            List<PlannedRestore> restores = all.stream()
                    .filter(planned -> source.names().contains(planned.volume()))
                    .filter(planned -> planned.restore().from().equals(node))
                    .toList();
            if (restores.isEmpty() && !isInStackRestoredInPlace(source)) {
                continue;
            }
            long snapshots = restores.stream()
                    .map(planned -> planned.restore().snapshot())
                    .distinct()
                    .count();
            if (snapshots > 1) {
                warnings.add(
                        "volumes " + String.join(", ", source.names()) + " come from backups taken at different times");
            }
            for (String name : source.names()) {
                if (!includesVolume(restores, name)) {
                    warnings.add("volume " + name + " on node " + VolumeReasons.name(state, node)
                            + " has no matching backup, and stays as it is");
                    if (isExpectedBack(name, node)) {
                        withoutBackup.add(name);
                    }
                }
            }
        }
    }

    /** With {@code --as}, names the volumes of the original that the copy does not get, because they have no backup. */
    private void warnAboutOmittedVolumes(List<Match> available, Renaming renaming) {
        List<PlannedRestore> saved = available.stream().map(Match::planned).toList();
        if (renaming.oldPrefix().equals(renaming.newPrefix())) {
            return;
        }
        for (BackupSource source : sources) {
            if (!source.stacks().contains(options.target())) {
                continue;
            }
            for (String name : source.names()) {
                Optional<String> copy = renaming.apply(name).filter(renamed -> !includesVolume(saved, renamed));
                if (copy.isPresent()) {
                    warnings.add("volume " + name + " has no matching backup, so " + copy.get() + " is not restored");
                    if (!options.exact()) {
                        withoutBackup.add(name);
                    }
                }
            }
        }
    }

    /** A selected backup restores only what it has, and no task needs a global service's copy on a lost node. */
    private boolean isExpectedBack(String volume, NodeId node) {
        return !options.exact() && options.asStack().isEmpty() && !(users.isGlobal(volume) && isLost(node));
    }

    private boolean isInStackRestoredInPlace(BackupSource source) {
        String destination = options.asStack().orElse(options.target());
        return destination.equals(options.target()) && source.stacks().contains(destination);
    }

    private static boolean includesVolume(List<PlannedRestore> restores, String volume) {
        return restores.stream().anyMatch(planned -> planned.volume().equals(volume));
    }
}
