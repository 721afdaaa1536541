package io.stackctl.node.control.notify;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Webhook;
import io.stackctl.node.control.request.ContentVault;
import io.stackctl.problem.NotificationQueue;
import io.stackctl.wire.web.WebClient;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Posts one notification. This is the only place that decrypts a URL. */
final class WebhookSender {
    private final WebClient web;

    /** {@code environment} configures the proxy and the trusted CAs. */
    WebhookSender(Map<String, String> environment, Duration timeout) {
        this.web = new WebClient(environment, timeout, Duration.ZERO, 0);
    }

    static Bytes encryptUrl(ClusterState state, String name, String url) {
        return vault(state).seal(encryptionContext(name), url.getBytes(StandardCharsets.UTF_8));
    }

    /** Makes one attempt. Returns empty if the receiver accepted the notification. */
    Optional<NotificationQueue.Failure> send(ClusterState state, Webhook webhook, Webhook.Notification notification)
            throws InterruptedException {
        var url = new String(
                vault(state).open(encryptionContext(webhook.name()), webhook.sealedUrl()), StandardCharsets.UTF_8);
        var cluster = state.settings().id().map(ClusterId::value).orElse("");
        return web.post(URI.create(url), NotificationBodies.of(webhook, cluster, notification))
                .map(failed -> new NotificationQueue.Failure(failed.reason(), failed.temporary()));
    }

    private static ContentVault vault(ClusterState state) {
        return new ContentVault(state.settings()
                .contentKey()
                .orElseThrow(() -> new IllegalStateException("an initialized cluster has a content key")));
    }

    /** The encryption context, which cannot collide with a secret name. */
    private static String encryptionContext(String name) {
        return "webhook/" + name;
    }
}
