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
        URI url = decryptUrl(state, webhook);
        var bodies = new NotificationBodies(
                webhook.name(), state.settings().id().map(ClusterId::value).orElse(""), notification);
        Optional<WebClient.Failed> result = switch (ReceiverTypes.of(webhook.type(), url)) {
            case JSON -> web.post(url, bodies.json().toString());
            case SLACK -> web.post(url, bodies.slack().toString());
            case DISCORD -> web.post(url, bodies.discord().toString());
            case TEAMS -> web.post(url, bodies.teams().toString());
            case NTFY -> web.postText(url, bodies.plainText());
            case HEARTBEAT -> web.ping(url);
        };
        return result.map(WebhookSender::failure);
    }

    /** Sends one heartbeat. Returns empty if the receiver accepted it. */
    Optional<NotificationQueue.Failure> ping(ClusterState state, Webhook webhook) throws InterruptedException {
        return web.ping(decryptUrl(state, webhook)).map(WebhookSender::failure);
    }

    private static NotificationQueue.Failure failure(WebClient.Failed failed) {
        return new NotificationQueue.Failure(failed.reason(), failed.temporary());
    }

    private static URI decryptUrl(ClusterState state, Webhook webhook) {
        byte[] url = vault(state).open(encryptionContext(webhook.name()), webhook.sealedUrl());
        return URI.create(new String(url, StandardCharsets.UTF_8));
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
