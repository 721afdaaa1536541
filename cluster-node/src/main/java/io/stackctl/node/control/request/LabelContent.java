package io.stackctl.node.control.request;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.Request;
import io.stackctl.plan.ContentLabels;
import io.stackctl.plan.ContentPlans;
import io.stackctl.plan.ObjectKind;
import java.util.List;
import java.util.SortedMap;

/**
 * Replaces the labels of a secret or config, and returns its ID.
 *
 * @param contentId the full ID of the secret or config
 */
public record LabelContent(RequestId id, ObjectKind kind, String contentId, SortedMap<String, String> labels)
        implements Request<String> {
    @Override
    public String reason() {
        return "label " + kind.text() + " " + contentId;
    }

    @Override
    public Planned<String> plan(ClusterState state, Context context) {
        return switch (ContentLabels.plan(state, kind, contentId, labels)) {
            case ContentPlans.Outcome.Refused(var refusal) ->
                new Planned.Refused<>(PlanRefusals.refusal(List.of(refusal)));
            case ContentPlans.Outcome.Accepted(var found, var _, var changes) ->
                new Planned.Accepted<>(changes, _ -> found);
        };
    }

    @Override
    public String replyToRetry(RequestResult result) {
        return contentId;
    }
}
