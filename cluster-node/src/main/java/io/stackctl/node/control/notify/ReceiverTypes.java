package io.stackctl.node.control.notify;

import io.stackctl.cluster.Webhook;
import java.net.URI;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes the URLs of services that cannot display the JSON and Slack forms. */
final class ReceiverTypes {
    /** Does not match Discord's Slack-compatible endpoint, which has a further segment. */
    private static final Pattern DISCORD_PATH = Pattern.compile("/api(/v\\d+)?/webhooks/\\d{17,20}/[\\w-]+/?");

    /** Workflows are served from several domains, but their paths end alike. */
    private static final Pattern TEAMS_PATH = Pattern.compile(".*/workflows/[^/]+/triggers/manual/paths/invoke/?");

    private static final Pattern NTFY_TOPIC = Pattern.compile("/[\\w-]{1,64}");

    /** With a template, ntfy builds its message from a JSON body. */
    private static final Pattern NTFY_TEMPLATE = Pattern.compile("(?i)(^|&)(tpl|(x-)?template)=");

    private ReceiverTypes() {}

    /** The type of request to send to a webhook that was added with the type {@code configured}. */
    static Webhook.Type of(Webhook.Type configured, URI url) {
        if (configured != Webhook.Type.JSON && configured != Webhook.Type.SLACK) {
            return configured;
        }
        if (DISCORD_PATH.matcher(url.getRawPath()).matches()) {
            return Webhook.Type.DISCORD;
        }
        if (TEAMS_PATH.matcher(url.getRawPath()).matches()) {
            return Webhook.Type.TEAMS;
        }
        return isNtfyTopic(url) ? Webhook.Type.NTFY : configured;
    }

    private static boolean isNtfyTopic(URI url) {
        boolean templated = url.getRawQuery() != null
                && NTFY_TEMPLATE.matcher(url.getRawQuery()).find();
        return url.getHost().toLowerCase(Locale.ROOT).startsWith("ntfy.")
                && NTFY_TOPIC.matcher(url.getRawPath()).matches()
                && !templated;
    }
}
