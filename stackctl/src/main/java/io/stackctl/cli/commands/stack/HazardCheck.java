package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ManagerFormats;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses.DeployResult;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cluster.Feature;
import io.stackctl.plan.Consent;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.LossHazards;
import io.stackctl.plan.SettingLosses;
import io.stackctl.plan.StackPlan;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * Finds a deploy's hazards where the manager's own refusal does not suffice: before a backup or push, and while a manager of
 * 1.5.0 remains. Such a manager knows no hazards, but can be told to refuse a plan that has losses.
 */
final class HazardCheck {
    /** Sends a deploy. */
    interface Submission {
        DeployResult send(Requests.Deploy request) throws Exception;
    }

    private final ClusterClient client;
    private final boolean managersRefuse;

    private HazardCheck(ClusterClient client, boolean managersRefuse) {
        this.client = client;
        this.managersRefuse = managersRefuse;
    }

    static HazardCheck of(ClusterClient client) throws ClusterException, InterruptedException {
        return new HazardCheck(
                client,
                ManagerFormats.firstWithout(Feature.HAZARDS, client.managers().nodes())
                        .isEmpty());
    }

    /** Submits the deploy in such a way that it fails, and changes nothing, if it has a hazard that it does not accept. */
    DeployResult guard(Requests.Deploy request, Submission submission) throws Exception {
        if (managersRefuse) {
            return submission.send(request);
        }
        if (!request.settings().plan().isEmpty()) {
            requireAccepted(request);
            return submission.send(request);
        }
        try {
            return submission.send(request.withPlan(DeployOptions.ANY_LOSSLESS_PLAN));
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.STALE_PLAN) {
                throw failure;
            }
        }
        return submission.send(request.withPlan(requireAccepted(request).id()));
    }

    /** Changes nothing, and returns the plan that it checked. The result holds only under the stack's lock. */
    StackPlan requireAccepted(Requests.Deploy request) throws ClusterException, InterruptedException {
        var preview = client.revisions().checkDeploy(request);
        if (preview.failure().isPresent()) {
            throw new ClusterException(
                    ClusterException.Reason.REFUSED,
                    "nothing was changed: " + preview.failure().get(),
                    List.of());
        }
        requireAccepted(request, preview.plan());
        return preview.plan();
    }

    /** Fails if the plan has a hazard that the request does not accept. */
    void requireAccepted(Requests.Deploy request, StackPlan plan) throws ClusterException, InterruptedException {
        List<Hazard> refused = consent(request).unaccepted(hazards(request, plan));
        if (!refused.isEmpty()) {
            throw new ClusterException(
                    ClusterException.Reason.HAZARD,
                    String.join("\n", HazardText.withOptions(refused)),
                    List.of(),
                    List.of(),
                    refused);
        }
    }

    /** All hazards of the request's plan, accepted or not. */
    List<Hazard> hazards(Requests.Deploy request, StackPlan plan) throws ClusterException, InterruptedException {
        if (managersRefuse) {
            return plan.hazards();
        }
        List<ServiceSpec> live = client.services(Optional.of(request.stack().name()), List.of()).services().stream()
                .filter(state -> !state.service().removing() && !state.service().preDeploy())
                .map(ServiceState::spec)
                .toList();
        return LossHazards.of(plan, SettingLosses.between(live, request.stack().services()));
    }

    static Consent consent(Requests.Deploy request) {
        return new Consent(request.settings().accepted(), request.author())
                .withLabelsOf(request.stack().services());
    }
}
