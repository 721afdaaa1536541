package io.stackctl.node.control.notify;

import io.stackctl.cluster.Webhook;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.JsonNodeFactory;

/** Renders a notification as the body of a webhook's HTTP request. */
final class NotificationBodies {
    /** The kind of the notification that {@code notify test} sends. */
    static final String TEST = "test";

    private static final String ZERO_WIDTH_SPACE = Character.toString(0x200b);

    private NotificationBodies() {}

    static String of(Webhook webhook, String cluster, Webhook.Notification notification) {
        var problem = notification.problem();
        var body = JsonNodeFactory.instance.objectNode();
        return (switch (webhook.type()) {
                    case JSON ->
                        body.put("id", notification.id())
                                .put(
                                        "status",
                                        problem.kind().equals(TEST)
                                                ? TEST
                                                : notification.resolved() ? "resolved" : "firing")
                                .put("kind", problem.kind())
                                .put("key", problem.key())
                                .put("subject", problem.subject())
                                .put("stack", problem.stack())
                                .put("message", problem.message())
                                .put("text", text(webhook, notification, UnaryOperator.identity()))
                                .put(
                                        "time",
                                        notification
                                                .at()
                                                .truncatedTo(ChronoUnit.SECONDS)
                                                .toString())
                                .put("cluster", cluster)
                                .put("webhook", webhook.name());
                    case SLACK ->
                        body.put("text", text(webhook, notification, NotificationBodies::slackLiteral))
                                .put("unfurl_links", false)
                                .put("unfurl_media", false);
                })
                .toString();
    }

    /** For example, {@code [prod] Node down: w1: no session with its daemon}. */
    private static String text(Webhook webhook, Webhook.Notification notification, UnaryOperator<String> literal) {
        var problem = notification.problem();
        var kind = problem.kind().replace('-', ' ');
        var title = notification.resolved()
                ? "Resolved: " + kind
                : kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1);
        return "[" + literal.apply(webhook.name()) + "] " + title + ": " + literal.apply(problem.subject())
                + (problem.message().isEmpty()
                        ? ""
                        : (notification.resolved() ? "; was: " : ": ") + literal.apply(problem.message()));
    }

    /**
     * Escapes text for Slack. A code span turns off formatting, and the HTML entities turn off Slack's links and
     * mentions. Slack-compatible services also treat a plain {@code @name} as a mention, which a zero-width space
     * prevents.
     */
    private static String slackLiteral(String line) {
        return "`"
                + line.replace("&", "&amp;")
                        .replace("<", "&lt;")
                        .replace(">", "&gt;")
                        .replace('`', '\'')
                        .replace("@", "@" + ZERO_WIDTH_SPACE)
                        // In some Markdown dialects, a backslash would escape the closing backtick.
                        .replaceFirst("\\\\$", "\\\\ ")
                + "`";
    }
}
