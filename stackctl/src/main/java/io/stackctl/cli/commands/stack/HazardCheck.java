package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.plan.Consent;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.HazardText;
import io.stackctl.plan.StackPlan;
import java.util.List;

/** Refuses a deploy's hazards where the manager's own refusal would come too late: before a backup or a push. */
final class HazardCheck {
    private HazardCheck() {}

    /** Plans the deploy, and changes nothing. The result holds only under the stack's lock. */
    static void requireAccepted(ClusterClient client, Requests.Deploy request)
            throws ClusterException, InterruptedException {
        var preview = client.revisions().checkDeploy(request);
        if (preview.failure().isPresent()) {
            throw new ClusterException(
                    ClusterException.Reason.REFUSED,
                    "nothing was changed: " + preview.failure().get(),
                    List.of());
        }
        requireAccepted(request, preview.plan());
    }

    /** Fails if the plan has a hazard that the request does not accept. */
    static void requireAccepted(Requests.Deploy request, StackPlan plan) throws ClusterException {
        List<Hazard> refused = consent(request).unaccepted(plan.hazards());
        if (!refused.isEmpty()) {
            throw new ClusterException(
                    ClusterException.Reason.HAZARD,
                    String.join("\n", HazardText.withOptions(refused)),
                    List.of(),
                    List.of(),
                    refused);
        }
    }

    static Consent consent(Requests.Deploy request) {
        return new Consent(request.settings().accepted(), request.author())
                .withLabelsOf(request.stack().services());
    }
}
