package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.reason.RevisionOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the hazards of a deploy, or of a change to one service. A rollback has none of these, only those of
 * {@link RestoredSecrets}.
 */
final class Hazards {
    private Hazards() {}

    /** @param after the state with the draft's changes */
    static List<Hazard> of(PlanDraft draft, ClusterState after) {
        if (draft.context().origin() instanceof RevisionOrigin.Imported) {
            // The services already run in this way in the swarm.
            return List.of();
        }
        var hazards = new ArrayList<Hazard>();
        boolean reverts = Reverts.restoresConvergedSettings(draft);
        boolean goesBack = reverts || Reverts.deploysPreviousCommit(draft);
        if (!goesBack || !(reverts || Reverts.undoesFailure(draft))) {
            hazards.addAll(DetachHazards.of(draft));
            hazards.addAll(HostDataHazards.of(draft));
            hazards.addAll(DiscardHazards.of(draft));
        }
        List<Hazard> splits = SplitHazards.of(draft, after);
        hazards.addAll(splits);
        hazards.addAll(SeparatedServices.hazards(draft, after, splits));
        hazards.addAll(OverlapHazards.of(draft));
        hazards.addAll(LostRuns.hazardsOfServices(draft));
        hazards.addAll(PlainTextHazards.ofNewNetworks(draft.state(), draft.changes, after));
        hazards.addAll(FirewallHazards.of(draft));
        hazards.addAll(StoppedServices.hazards(draft));
        List<Hazard> takeovers = Stream.concat(
                        RepositoryTakeovers.hazards(draft).stream(), RecordedTakeovers.of(draft).stream())
                .toList();
        hazards.addAll(takeovers);
        if (!goesBack) {
            hazards.addAll(InputHazards.of(draft, !takeovers.isEmpty()));
            hazards.addAll(BackupHazards.of(draft));
        }
        return hazards.stream().distinct().toList();
    }
}
