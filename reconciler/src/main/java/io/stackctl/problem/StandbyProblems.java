package io.stackctl.problem;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.standby.AbsentDaemons;
import io.stackctl.standby.OldCopies;
import io.stackctl.standby.PromotionRules;
import io.stackctl.standby.StandbyGroup;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.standby.StandbyLimits;
import io.stackctl.standby.StandbyStatus;
import io.stackctl.standby.StandbyTargets;
import io.stackctl.standby.StandbyText;
import io.stackctl.storage.VolumeRemedies;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/** Finds standbys that could not take over, and reports those that have. */
final class StandbyProblems {
    private final ClusterState state;
    private final Instant now;
    private final Problems found;
    private final StandbyTargets targets;

    private StandbyProblems(ClusterState state, Instant now, Problems found) {
        this.state = state;
        this.now = now;
        this.found = found;
        this.targets = new StandbyTargets(state);
    }

    static void find(ClusterState state, Instant now, Problems found) {
        var problems = new StandbyProblems(state, now, found);
        for (StandbyGroup group : StandbyGroups.located(state)) {
            problems.check(group);
            problems.checkFailovers(group);
        }
    }

    private void check(StandbyGroup group) {
        boolean promotionFailed =
                group.standby().failureOf(StandbyState.Step.PROMOTION).isPresent();
        if (!promotionFailed && new Reboots(state, now).explainsStandbyDefect(group)) {
            found.expect(ProblemKind.STANDBY, group.name());
        }
        if (group.isBusy()) {
            found.addUnresolved(ProblemKind.STANDBY, group.name());
        } else if (group.source().filter(this::isLost).isPresent()) {
            checkLostSource(group);
        } else if (state.nodes().size() > 1) {
            // On a single node, the plan's warning is enough, so that one file suits development and production.
            checkCopy(group);
        }
    }

    private boolean isLost(NodeId id) {
        return state.nodes()
                .get(id)
                .filter(node -> node.status().state() != Node.State.DOWN)
                .isEmpty();
    }

    private void checkLostSource(StandbyGroup group) {
        Optional<String> cause = PromotionRules.againstAutomatic(state, targets, group, now)
                .or(() -> group.standby().failureOf(StandbyState.Step.PROMOTION).map(StandbyState.Failure::error));

        if (group.policy().automatic() && cause.isEmpty() && AbsentDaemons.delaysFailover(state, group)) {
            found.add(problem(
                            group,
                            Problem.Severity.WARNING,
                            StandbyText.awaitsSource(state, group),
                            Remedy.run(
                                    "wait for the node, or give up those writes and fail over now with",
                                    "volume",
                                    "promote",
                                    group.name()))
                    .withOccurrence(2));
            return;
        }
        if (!group.policy().automatic() || cause.isEmpty()) {
            found.addUnresolved(ProblemKind.STANDBY, group.name());
            return;
        }
        Remedy remedy = lostSourceRemedy(group);
        // Another occurrence, so that a webhook that knows of the stale copy also learns of the outage.
        found.add(problem(group, Problem.Severity.CRITICAL, "does not fail over: " + cause.get(), remedy)
                .withOccurrence(1));
    }

    /** A promotion is refused if the standby's node is lost too, and needs {@code --force} for an outdated copy. */
    private Remedy lostSourceRemedy(StandbyGroup group) {
        Optional<StandbyState.Copy> copy = group.standby().copy();
        if (copy.isEmpty()) {
            return Remedy.of("bring its node back, or restore a backup");
        }
        if (isLost(new NodeId(copy.get().node()))) {
            return Remedy.of("bring back its node, or the node that has its standby");
        }
        String introduction = "bring its node back, or give up the writes since the last copy with";
        return copy.get().outdated()
                ? Remedy.run(introduction, "volume", "promote", group.name(), "--force")
                : Remedy.run(introduction, "volume", "promote", group.name());
    }

    private void checkCopy(StandbyGroup group) {
        Optional<String> defect = defect(group);
        if (defect.isPresent()) {
            found.add(problem(
                    group,
                    Problem.Severity.WARNING,
                    defect.get(),
                    Remedy.of("correct the cause; see docs/reference/standby.md")));
        } else if (StandbyStatus.stateOf(targets, group, now) != StandbyStatus.State.READY) {
            found.addUnresolved(ProblemKind.STANDBY, group.name());
        }
    }

    private Optional<String> defect(StandbyGroup group) {
        Optional<String> obstacle = StandbyStatus.obstacle(state, targets, group);
        if (obstacle.isPresent()) {
            return Optional.of("has no usable standby: " + obstacle.get());
        }
        StandbyState standby = group.standby();
        String error = standby.failure().map(failure -> ": " + failure.error()).orElse("");
        if (standby.copy().isPresent() && group.isStale(standby.copy().get().dataAt(), now)) {
            return Optional.of("has a stale standby, with the data from "
                    + StandbyText.time(standby.copy().get().dataAt()) + error);
        }
        if (group.imageError().isPresent()) {
            return Optional.of("has a standby, but " + group.imageError().get());
        }
        if (standby.failureOf(StandbyState.Step.SWITCHOVER).isPresent()) {
            return Optional.of("could not move from its drained node to its standby" + error);
        }
        if (standby.failure()
                .filter(failure -> failure.count() >= StandbyLimits.FAILURES_PER_TARGET)
                .isPresent()) {
            return Optional.of("cannot be copied to a standby" + error);
        }
        if (standby.attempt()
                .filter(attempt -> group.isStale(attempt.startedAt(), now))
                .isPresent()) {
            return Optional.of("has no standby yet: its first copy takes longer than max_age");
        }
        return group.whyNotAutomatic().map(cause -> "cannot fail over automatically: " + cause);
    }

    private static Problem problem(StandbyGroup group, Problem.Severity severity, String text, Remedy remedy) {
        return new Problem(
                ProblemKind.STANDBY,
                group.name(),
                severity,
                group.name(),
                group.stack(),
                "volume " + group.name() + " " + text,
                remedy);
    }

    private void checkFailovers(StandbyGroup group) {
        var copies = new LinkedHashMap<StandbyState.Failover, List<String>>();
        for (LocalVolume volume : group.volumes()) {
            for (StandbyState.OldCopy old : OldCopies.of(volume)) {
                copies.computeIfAbsent(old.failover(), _ -> new ArrayList<>())
                        .add(old.keptAs().orElse(volume.name()));
            }
        }
        copies.forEach((failover, names) -> {
            if (!failover.lossless() || isRecent(failover)) {
                reportFailover(group, group.name() + "/" + failover.at().toEpochMilli(), failover, names);
            }
        });
    }

    private boolean isRecent(StandbyState.Failover failover) {
        return !now.isAfter(failover.at().plus(ProblemLimits.FAILOVER_NOTICE));
    }

    /** {@code names} are those that the failover's old copies have now. */
    private void reportFailover(StandbyGroup group, String id, StandbyState.Failover failover, List<String> names) {
        if (new Reboots(state, now).explainsFailover(failover)) {
            found.expect(ProblemKind.VOLUME_FAILOVER, id);
        }
        var from = new NodeId(failover.from());
        String renamed = group.names().containsAll(names) ? "" : "; the old copy is now " + String.join(", ", names);
        String read = failover.lossless() ? "" : StandbyText.readOldCopy(state, names, from) + "; ";
        boolean suggestsExport = !failover.lossless() && state.nodes().contains(from);
        String inspect = suggestsExport
                ? ""
                : "to see the copies, run stackctl volume inspect " + String.join(" ", names) + "; ";
        boolean isDown = state.nodes().contains(from) && isLost(from);
        Remedy remedy = Remedy.run(
                read + inspect + "when " + (isDown && failover.lossless() ? "the old node is back and " : "")
                        + "you no longer need the old copy, delete it with",
                "volume",
                "rm",
                "--node",
                VolumeRemedies.nodeArgument(state, from),
                String.join(" ", names));
        found.add(new Problem(
                ProblemKind.VOLUME_FAILOVER,
                id,
                failover.at().toEpochMilli(),
                Problem.Severity.WARNING,
                group.name(),
                group.stack(),
                StandbyText.failover(state, group.name(), failover) + renamed,
                remedy,
                Optional.of(failover.at())));
    }
}
