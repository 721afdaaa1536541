package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Webhook;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WebhookChecksTest {
    @Test
    void onlyAWebhookWhoseLastAttemptFailedIsReported() {
        assertThat(WebhookChecks.of(List.of(webhook("recovered", ""), webhook("chat", "HTTP status 404"))))
                .containsExactly(Finding.warn(
                        "webhook chat",
                        "the last notification was not delivered: HTTP status 404",
                        "check the receiver, then run stackctl notify test chat"));
    }

    private static Webhook webhook(String name, String error) {
        var deliveries = new Webhook.Deliveries(Optional.of(Instant.EPOCH), error, 0, 1);
        return new Webhook(name, Webhook.Type.JSON, Bytes.of(new byte[0]), List.of(), List.of(), deliveries);
    }
}
