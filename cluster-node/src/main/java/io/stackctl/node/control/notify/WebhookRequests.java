package io.stackctl.node.control.notify;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.cluster.Webhook;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.RequestError;
import java.util.List;
import java.util.function.BiFunction;

/** Requests that change webhooks. */
final class WebhookRequests {
    private WebhookRequests() {}

    record Add(RequestId id, Webhook webhook) implements Request<Boolean> {
        @Override
        public String reason() {
            return "add webhook " + webhook.name();
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            if (state.webhooks().contains(webhook.name())) {
                return refused(
                        RequestError.Kind.ALREADY_EXISTS,
                        "webhook " + webhook.name() + " already exists; to replace it, first run: stackctl notify rm "
                                + webhook.name());
            }
            if (state.webhooks().size() >= NotifyLimits.MAX_WEBHOOKS) {
                return refused(
                        RequestError.Kind.CONFLICT,
                        "the limit of " + NotifyLimits.MAX_WEBHOOKS
                                + " webhooks has been reached; remove some with: stackctl notify rm");
            }
            return new Planned.Accepted<>(List.of(new Change.PutWebhook(webhook)), _ -> true);
        }

        private static Planned<Boolean> refused(RequestError.Kind kind, String message) {
            return new Planned.Refused<>(RequestError.of(kind, message));
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }

    /** Responds with the names that match no webhook. */
    record Remove(RequestId id, List<String> names) implements Request<List<String>> {
        @Override
        public String reason() {
            return "remove webhook " + String.join(", ", names);
        }

        @Override
        public Planned<List<String>> plan(ClusterState state, Context context) {
            var unknown = names.stream()
                    .filter(name -> !state.webhooks().contains(name))
                    .toList();
            var changes = names.stream()
                    .distinct()
                    .filter(state.webhooks()::contains)
                    .<Change>map(Change.RemoveWebhook::new)
                    .toList();
            return new Planned.Accepted<>(changes, _ -> unknown);
        }

        @Override
        public List<String> replyToRetry(RequestResult result) {
            return List.of();
        }
    }

    /** The leader's own change to a webhook's queue. Does nothing if the webhook has been removed. */
    record UpdateQueue(RequestId id, String name, BiFunction<Webhook, Ids, Webhook> change)
            implements Request<Boolean> {
        @Override
        public String reason() {
            return "notifications of webhook " + name;
        }

        @Override
        public Planned<Boolean> plan(ClusterState state, Context context) {
            var changes = state.webhooks().get(name).stream()
                    .<Change>map(webhook -> new Change.PutWebhook(change.apply(webhook, context.ids())))
                    .toList();
            return new Planned.Accepted<>(changes, _ -> true);
        }

        @Override
        public Boolean replyToRetry(RequestResult result) {
            return true;
        }
    }
}
