package io.stackctl.cli.commands.doctor;

import io.stackctl.cluster.Webhook;
import java.util.List;

/** Finds webhooks that the leader cannot reach. Such a failure cannot itself be reported by a notification. */
final class WebhookChecks {
    private WebhookChecks() {}

    static List<Finding> of(List<Webhook> webhooks) {
        return webhooks.stream()
                .filter(webhook -> !webhook.deliveries().error().isEmpty())
                .map(webhook -> Finding.warn(
                        "webhook " + webhook.name(),
                        "the last notification was not delivered: "
                                + webhook.deliveries().error(),
                        "check the receiver, then run stackctl notify test " + webhook.name()))
                .toList();
    }
}
