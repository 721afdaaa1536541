package io.stackctl.cli.commands.stack;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.plan.DataLoss;
import io.stackctl.plan.SettingLoss;
import io.stackctl.plan.SettingLosses;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;

/**
 * What a deploy would lose.
 *
 * @param plan the ID of the plan that has these losses
 */
record LossReview(String plan, List<SettingLoss> settings, List<DataLoss> data) {
    /** Changes nothing. The result holds only under the stack's lock. */
    static LossReview of(ClusterClient client, Requests.Deploy request) throws ClusterException, InterruptedException {
        // The plan comes first, so that a change between the two calls makes it stale.
        Responses.Preview preview = client.revisions().checkDeploy(request);
        List<ServiceSpec> live = client.services(Optional.of(request.stack().name()), List.of()).services().stream()
                .filter(state -> !state.service().removing() && !state.service().preDeploy())
                .map(ServiceState::spec)
                .toList();
        return new LossReview(
                preview.plan().id(),
                SettingLosses.between(live, request.stack().services()),
                preview.plan().dataLoss());
    }

    boolean isEmpty() {
        return settings.isEmpty() && data.isEmpty();
    }

    List<String> warnings() {
        return settings.stream().map(SettingLoss::message).toList();
    }

    /** Returns the result without the losses of this review, so that none is printed twice. */
    Responses.DeployResult omitFrom(Responses.DeployResult result) {
        List<String> shown = warnings();
        return new Responses.DeployResult(
                result.revision(),
                result.stackRevision(),
                result.changed(),
                result.steps(),
                result.warnings().stream().filter(text -> !shown.contains(text)).toList(),
                result.uncheckedServices(),
                result.dataLoss().stream().filter(loss -> !data.contains(loss)).toList());
    }
}
