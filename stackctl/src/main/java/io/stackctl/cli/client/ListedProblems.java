package io.stackctl.cli.client;

import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.problem.HealthyServices;
import io.stackctl.problem.Problem;
import io.stackctl.problem.Problems;
import io.stackctl.problem.VolumeProblems;
import io.stackctl.release.Release;
import io.stackctl.report.ServiceState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Runs the managers' own checks on listed objects, for stale reads and for managers up to 1.0.0. */
public final class ListedProblems {
    private ListedProblems() {}

    public static List<Problem> of(List<Stack> stacks, Responses.Tasks tasks, BackupOverview backups, Instant now) {
        var objects = new ArrayList<Change>();
        stacks.forEach(stack -> objects.add(new Change.PutStack(stack)));
        tasks.nodes().forEach(node -> objects.add(new Change.PutNode(node)));
        for (ServiceState service : tasks.services()) {
            objects.add(new Change.PutService(service.service()));
            objects.add(new Change.PutSpec(service.service().spec(), service.spec()));
            service.tasks().forEach(task -> objects.add(new Change.PutTask(task)));
            service.quarantine().ifPresent(quarantine -> objects.add(new Change.PutQuarantine(quarantine)));
        }
        backups.statuses().forEach(status -> objects.add(new Change.PutBackupStatus(status)));
        ClusterState state = withReleasedSpecs(ClusterState.EMPTY.with(objects), tasks);
        var problems = new ArrayList<>(
                Problems.ofListedObjects(state, now, now, new HealthyServices()).active());
        for (BackupOverview.Restore restore : backups.restores()) {
            if (restore.stalled()) {
                String id = restore.volume() + "/" + restore.node();
                problems.add(VolumeProblems.stalledRestore(
                        id, restore.volume(), "", restore.node(), restore.error(), restore.noBackup()));
            }
        }
        return problems;
    }

    /** A service may have changed since its stack's revision. If no task has the earlier spec, the current one stands in. */
    private static ClusterState withReleasedSpecs(ClusterState state, Responses.Tasks tasks) {
        var specs = new ArrayList<Change>();
        for (ServiceState listed : tasks.services()) {
            Release.of(state, listed.service())
                    .flatMap(release ->
                            Release.key(release.revision(), listed.service().id()))
                    .ifPresent(key ->
                            specs.add(new Change.PutSpec(key, tasks.specs().getOrDefault(key, listed.spec()))));
        }
        return state.with(specs);
    }
}
