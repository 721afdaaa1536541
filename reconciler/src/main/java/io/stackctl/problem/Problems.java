package io.stackctl.problem;

import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.OwningStack;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.Workload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The problems of a cluster, as a pure function of its state. Webhooks, {@code doctor}, the dashboard and metrics all
 * show this list. To add a problem, add a {@link ProblemKind}, a source here, and a row to docs/reference/notifications.md.
 *
 * <p>A problem begins and ends at different thresholds, so that it does not flap. Between the two thresholds it is
 * <em>unresolved</em>: it is not listed, but if a webhook was notified of it, it stays open there.
 */
public final class Problems {
    private final int format;
    private final List<Problem> active = new ArrayList<>();
    private final SortedSet<String> unresolved = new TreeSet<>();
    private final SortedSet<String> expected = new TreeSet<>();
    private final SortedSet<String> adminOnly = new TreeSet<>();
    private final SortedSet<ProblemKind> undecided = new TreeSet<>();

    Problems(int format) {
        this.format = format;
    }

    public static Problems of(ClusterState state, Instant now) {
        return of(state, now, now, new HealthyServices());
    }

    /** {@code now} is the leader's monotonic time, which tasks and nodes use. Backup schedules use {@code wallTime}. */
    public static Problems of(ClusterState state, Instant now, Instant wallTime, HealthyServices cache) {
        Problems found = ofListedObjects(state, now, wallTime, cache);
        VolumeProblems.find(state, found);
        LeftDataProblems.find(state, found);
        StandbyProblems.find(state, now, found);
        found.active.replaceAll(new Reboots(state, now)::escalateIfOverdue);
        BackupProblems.findUncovered(state, found);
        ExposureProblems.find(state, found);
        ExpiryProblems.find(state, now, wallTime, found);
        return found;
    }

    /**
     * Runs the sources that need only nodes, stacks, services, tasks and backup statuses. A client can list those if the
     * manager does not list its problems.
     */
    public static Problems ofListedObjects(ClusterState state, Instant now, Instant wallTime, HealthyServices cache) {
        Problems found = ofNodesAndQuarantines(state);
        DeployProblems.find(state, found);
        cache.checkOthers(state, service -> {
            int before = found.unresolved.size();
            VolumeProblems.findWaits(state, now, service, found);
            ForeignWriterProblems.find(state, service, found);
            TaskProblems.find(state, now, service, found);
            return found.unresolved.size() == before;
        });
        OverdueRuns.find(state, now, wallTime, found);
        BackupProblems.find(state, wallTime, found);
        return found;
    }

    /** What can still be reported if a bug has made {@link #of} fail. Problems that were not examined do not end. */
    public static Problems afterBug(ClusterState state, String cause) {
        Problems found = ofNodesAndQuarantines(state);
        found.add(new Problem(
                ProblemKind.INTERNAL_ERROR,
                "problems",
                Problem.Severity.CRITICAL,
                "problems",
                "",
                "services, volumes and backups are not checked because of an internal error: " + cause,
                Remedy.of("report the bug; the leader's log has the stack trace")));
        for (ProblemKind kind : ProblemKind.values()) {
            boolean checked = kind.category() == ProblemKind.Category.NODE && kind != ProblemKind.FIREWALL_BYPASSED;
            if (!checked && kind != ProblemKind.QUARANTINED) {
                found.undecided.add(kind);
            }
        }
        return found;
    }

    private static Problems ofNodesAndQuarantines(ClusterState state) {
        var found = new Problems(state.settings().format());
        NodeProblems.find(state, found);
        state.quarantines().forEach(quarantine -> found.addQuarantine(state, quarantine));
        return found;
    }

    /** The current problems. Node problems come first, because they often cause the others. */
    public List<Problem> active() {
        return Collections.unmodifiableList(active);
    }

    /** The problems of the cluster and its nodes, and of the stacks that the grant covers. */
    public List<Problem> visibleTo(Grant grant) {
        return active.stream().filter(problem -> isVisible(problem, grant)).toList();
    }

    private boolean isVisible(Problem problem, Grant grant) {
        if (adminOnly.contains(problem.key())) {
            return grant.isAdmin();
        }
        return switch (problem.kind().category()) {
            case NODE, CLUSTER -> true;
            case WORKLOAD, VOLUME, BACKUP -> grant.covers(problem.stack());
        };
    }

    /** Omits the kinds that some manager does not detect yet: as the next leader, it would announce their end. */
    List<ClusterProblem> forWebhooks() {
        return active.stream()
                .filter(problem -> problem.kind().isKnownAt(format))
                .filter(problem -> !expected.contains(problem.key()))
                .map(Problem::forWebhook)
                .toList();
    }

    /** Keeps the problems open that a new leader clears, and needs some time to detect again. */
    public void awaitRediscovery() {
        undecided.add(ProblemKind.QUARANTINED);
        undecided.add(ProblemKind.NODE_OUT_OF_SYNC);
    }

    /** Whether a problem that has begun is over. */
    public boolean ended(ClusterProblem problem) {
        return !unresolved.contains(problem.key()) && !undecided.contains(ProblemKind.ofLabel(problem.kind()));
    }

    private void addQuarantine(ClusterState state, Quarantine quarantine) {
        String stack = switch (quarantine.workload()) {
            case Workload.OfStack _ -> quarantine.name();
            case Workload.OfService(var id) -> OwningStack.of(state, id).orElse("");
        };
        add(new Problem(
                        ProblemKind.QUARANTINED,
                        quarantine.workload().key(),
                        Problem.Severity.CRITICAL,
                        quarantine.name(),
                        stack,
                        quarantine.reason(),
                        Remedy.of(quarantine.remedy()))
                .withSince(quarantine.since()));
    }

    void add(Problem problem) {
        unresolved.add(problem.key());
        active.add(problem);
    }

    boolean isActive(ProblemKind kind, String id) {
        return active.stream()
                .anyMatch(problem -> problem.kind() == kind && problem.id().equals(id));
    }

    /** Adds a problem that no other role may see, whichever stacks it has. */
    void addForAdmins(Problem problem) {
        adminOnly.add(problem.key());
        add(problem);
    }

    /** Marks an effect of a reboot. It is listed, and stays open where it was notified, but is not notified now. */
    void expect(ProblemKind kind, String id) {
        expected.add(kind.key(id));
    }

    /** Does nothing unless the problem is active. */
    void addUnresolved(ProblemKind kind, String id) {
        unresolved.add(kind.key(id));
    }
}
