package io.stackctl.plan;

import io.stackctl.release.RunTemplates;
import io.stackctl.spec.Mode;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Warns about service changes that can cause an outage after the deploy has succeeded. */
final class ServiceWarnings {
    private ServiceWarnings() {}

    /** Names only the services that are new in the project, so that a deliberate choice is not questioned in every deploy. */
    static List<String> missingRestartPolicies(PlanDraft draft) {
        var names = new TreeSet<String>();
        for (PlannedService service : draft.planned) {
            boolean isNewInProject =
                    service.liveSpec().filter(ProjectLifecycle::applies).isEmpty();
            if (isNewInProject && mayBeServerWithoutRestarts(service.spec())) {
                names.add(service.spec().name());
            }
        }
        if (names.isEmpty()) {
            return List.of();
        }
        return List.of("a crash leaves " + VolumeWarnings.formatNames(names)
                + " stopped; give each server process `restart: unless-stopped`");
    }

    private static boolean mayBeServerWithoutRestarts(ServiceSpec spec) {
        return ProjectLifecycle.applies(spec)
                && !ProjectLifecycle.isOneShot(spec)
                && !spec.mode().job()
                && !RunTemplates.hasNoReplicas(spec)
                && spec.restart().condition() == Restart.Condition.NONE;
    }

    static List<String> unservedPorts(PlanDraft draft) {
        return draft.planned.stream()
                .map(PlannedService::spec)
                .filter(spec -> spec.ports().stream().anyMatch(ServiceWarnings::isSctpIngress))
                .map(
                        spec -> "service " + spec.name()
                                + ": no node serves its SCTP ingress ports, because the routing mesh carries only TCP and UDP; publish them with `mode: host`")
                .toList();
    }

    private static boolean isSctpIngress(PortSpec port) {
        return port.protocol() == PortSpec.Protocol.SCTP && port.mode() == PortSpec.PublishMode.INGRESS;
    }

    static List<String> ignoredReplicas(PlanDraft draft) {
        var warnings = new ArrayList<String>();
        for (PlannedService service : draft.planned) {
            ServiceSpec spec = service.spec();
            if (spec.schedule().isPresent() && spec.mode() instanceof Mode.ReplicatedJob job && job.completions() > 1) {
                warnings.add("service %s: each run of x-schedule has one task; replicas: %d has no effect"
                        .formatted(spec.name(), job.completions()));
            }
        }
        return warnings;
    }
}
