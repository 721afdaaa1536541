package io.stackctl.reconcile;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StandbyState;
import io.stackctl.cluster.Task;
import io.stackctl.release.RunTemplates;
import io.stackctl.standby.AbsentDaemons;
import io.stackctl.standby.FinalCopies;
import io.stackctl.standby.GroupMember;
import io.stackctl.standby.Promotion;
import io.stackctl.standby.PromotionRules;
import io.stackctl.standby.StandbyGroup;
import io.stackctl.standby.StandbyGroups;
import io.stackctl.standby.StandbyTargets;
import io.stackctl.storage.SharedStorage;
import io.stackctl.volume.VolumeReasons;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Begins automatic promotions, and decides for every promotion when the old tasks can no longer run. {@link
 * VolumeTransfers} stops those tasks.
 */
final class StandbyPromotions implements Stage {
    @Override
    public void run(TickDraft draft) {
        if (!draft.sweeps()) {
            return;
        }
        Promotion.all(draft.state()).forEach(promotion -> advance(draft, promotion));
        if (draft.state().volumes().values().noneMatch(volume -> hasLostSource(draft, volume))) {
            return;
        }
        var targets = new StandbyTargets(draft.state());
        for (StandbyGroup group : StandbyGroups.located(draft.state())) {
            if (mayFailOver(draft, group)) {
                beginWhenDue(draft, targets, group);
            }
        }
    }

    private static boolean hasLostSource(TickDraft draft, LocalVolume volume) {
        return volume.standby().isPresent()
                && volume.nodes().stream().anyMatch(node -> PromotionRules.hasFailed(draft.state(), node));
    }

    /** A failover loses writes, which is pointless while the services are stopped. */
    private static boolean mayFailOver(TickDraft draft, StandbyGroup group) {
        return group.policy().automatic()
                && group.source()
                        .filter(node -> PromotionRules.hasFailed(draft.state(), node))
                        .isPresent()
                && group.completeCopy().isPresent()
                && !group.isBusy()
                && group.members().stream()
                        .allMatch(member -> draft.reconciles(member.key().service()))
                && group.members().stream().anyMatch(member -> wantsToRun(draft, member));
    }

    private static boolean wantsToRun(TickDraft draft, GroupMember member) {
        return !RunTemplates.hasNoReplicas(member.spec())
                && !draft.state()
                        .services()
                        .get(member.key().service())
                        .orElseThrow()
                        .stopped();
    }

    private static void beginWhenDue(TickDraft draft, StandbyTargets targets, StandbyGroup group) {
        draft.requestAnotherSweep();
        var promotion = new Promotion(group.volumes());
        Instant waitEnds = failedSince(draft, promotion.from()).plus(group.failoverWait());
        Instant due = Collections.max(List.of(
                waitEnds,
                group.standby()
                        .sourceLostAt()
                        .map(time -> time.plus(AbsentDaemons.FIRST_PROBE_TIME))
                        .orElse(waitEnds),
                AbsentDaemons.awaitedUntil(draft.state(), group).orElse(waitEnds),
                group.retryAt(StandbyState.Step.PROMOTION)));
        if (draft.now().isBefore(due)) {
            draft.wakeAt(due);
        } else if (FinalCopies.isAwaited(draft.state(), group, draft.now())) {
            FinalCopies.deadline(group).ifPresent(draft::wakeAt);
        } else if (PromotionRules.againstAutomatic(draft.state(), targets, group, draft.now())
                        .isEmpty()
                && haveLeasesExpired(draft, promotion.tasks(draft.state()))) {
            draft.put(promotion.begin(
                    draft.state(), true, group.policy().lease(), draft.ids().next(), draft.now()));
        }
    }

    private static Instant failedSince(TickDraft draft, NodeId node) {
        return draft.isLost(Optional.of(node))
                ? draft.lastContact(node)
                : draft.state().nodes().get(node).orElseThrow().updatedAt();
    }

    private static void advance(TickDraft draft, Promotion promotion) {
        Optional<String> obstacle = whyCancel(draft, promotion);
        if (obstacle.isPresent()) {
            draft.put(promotion.cancel(obstacle.get(), draft.now()));
            return;
        }
        draft.wakeAt(promotion.transfer().until());
        if (promotion.stored().fenced()) {
            return;
        }
        draft.requestAnotherSweep();
        List<Task> tasks = promotion.tasks(draft.state());
        // A task that is still wanted could start when its node returns, even after its lease has expired.
        if (tasks.stream().allMatch(task -> !task.shouldRun() && draft.isLost(task.node()))
                && haveLeasesExpired(draft, tasks)) {
            draft.put(promotion.markFenced());
        }
    }

    private static Optional<String> whyCancel(TickDraft draft, Promotion promotion) {
        ClusterState state = draft.state();
        if (draft.isLost(Optional.of(promotion.to()))) {
            return Optional.of("node " + VolumeReasons.name(state, promotion.to()) + " was lost during the promotion");
        }
        var sharedStorage = new SharedStorage(state);
        for (LocalVolume volume : promotion.volumes()) {
            if (sharedStorage.nodesReporting(volume.name()).contains(promotion.to())) {
                return Optional.of("volume " + volume.name() + " is shared storage on node "
                        + VolumeReasons.name(state, promotion.to()));
            }
        }
        if (promotion.stored().automatic() && !PromotionRules.hasFailed(state, promotion.from())) {
            return Optional.of(
                    "node " + VolumeReasons.name(state, promotion.from()) + " returned during the promotion");
        }

        if (!draft.now().isBefore(promotion.transfer().until())) {
            return Optional.of("the promotion did not finish in time");
        }
        return promotion.stored().requiresLeases() ? promotion.unfencedWriter(state) : Optional.empty();
    }

    private static boolean haveLeasesExpired(TickDraft draft, List<Task> tasks) {
        List<Task> holders = tasks.stream()
                .filter(task -> Leases.holdsLeaseOnLostNode(draft, task))
                .toList();
        holders.forEach(holder -> Leases.expiry(draft, holder).ifPresent(draft::wakeAt));
        return holders.isEmpty();
    }
}
