package io.stackctl.plan;

import io.stackctl.cluster.ClusterState;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.standby.StandbyRemovals;
import io.stackctl.storage.BackupRemovals;
import java.util.ArrayList;
import java.util.List;

/**
 * Derives the warnings about a change of services from the state before and after it. Deploys, rollbacks and changes to
 * single services all get theirs here, so a new warning belongs in this list and not in a planner.
 *
 * <p>This runs in the control loop. A check first looks at the planned services, and reads the rest of the cluster only
 * if one of them uses the feature that it is about.
 */
final class ChangeWarnings {
    private ChangeWarnings() {}

    /**
     * @param after the state with the draft's changes
     * @param requested the specs as they were asked for, before the drivers of existing volumes were kept
     */
    static List<String> of(PlanDraft draft, ClusterState after, List<ServiceSpec> requested) {
        var warnings = new ArrayList<>(SharedNames.warnings(draft));
        warnings.addAll(ServiceWarnings.missingRestartPolicies(draft));
        // With reported inputs, an emptied value is either a hazard or an edit of the file.
        boolean reportsInputs = !draft.options().inputs().supplied().isEmpty();
        SettingLosses.of(draft).stream()
                .filter(loss -> !reportsInputs
                        || !(loss instanceof SettingLoss.Variables || loss instanceof SettingLoss.MountedFile))
                .forEach(loss -> warnings.add(loss.message()));
        RestoredSecrets.note(draft).ifPresent(warnings::add);
        warnings.addAll(StoppedServices.warnings(draft));
        warnings.addAll(StandbyWarnings.of(draft, after));
        warnings.addAll(StandbyRemovals.warnings(draft.state(), draft.changes));
        warnings.addAll(BackupRemovals.warnings(draft.state(), draft.changes));
        warnings.addAll(VolumeWarnings.of(draft, after, requested));
        warnings.addAll(ServiceWarnings.unservedPorts(draft));
        warnings.addAll(HostAddressWarnings.of(draft));
        warnings.addAll(VirtualIpWarnings.givenUp(draft));
        warnings.addAll(PlacementWarnings.of(draft, after));
        warnings.addAll(ColocationCheck.warnings(draft, after));
        warnings.addAll(ColocationWarnings.of(draft, after));
        warnings.addAll(OtherStacks.warnings(draft));
        warnings.addAll(VolumeSharing.warnings(draft, after));
        warnings.addAll(ServiceWarnings.ignoredReplicas(draft));
        return warnings;
    }
}
