package io.stackctl.node.control.notify;

import io.stackctl.cluster.Webhook;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Renders a notification as the body of a webhook's HTTP request. */
record NotificationBodies(String webhook, String cluster, Webhook.Notification notification) {
    /** The kind of the notification that {@code notify test} sends. */
    static final String TEST = "test";

    private static final String ZERO_WIDTH_SPACE = Character.toString(0x200b);

    ObjectNode json() {
        var problem = notification.problem();
        String status = notification.resolved() ? "resolved" : "firing";
        return JsonNodeFactory.instance
                .objectNode()
                .put("id", notification.id())
                .put("status", problem.kind().equals(TEST) ? TEST : status)
                .put("kind", problem.kind())
                .put("key", problem.key())
                .put("subject", problem.subject())
                .put("stack", problem.stack())
                .put("message", problem.message())
                .put("text", plainText())
                .put("time", notification.at().truncatedTo(ChronoUnit.SECONDS).toString())
                .put("cluster", cluster)
                .put("webhook", webhook);
    }

    ObjectNode slack() {
        return JsonNodeFactory.instance
                .objectNode()
                .put("text", text(NotificationBodies::slackLiteral))
                .put("unfurl_links", false)
                .put("unfurl_media", false);
    }

    ObjectNode discord() {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("content", text(NotificationBodies::codeSpan));
        body.putObject("allowed_mentions").putArray("parse");
        return body;
    }

    /** Adds a card to the JSON form, because a custom workflow with the same kind of URL may read that form's fields. */
    ObjectNode teams() {
        ObjectNode body = json().put("type", "message");
        ObjectNode attachment =
                body.putArray("attachments").addObject().put("contentType", "application/vnd.microsoft.card.adaptive");
        ObjectNode card =
                attachment.putObject("content").put("type", "AdaptiveCard").put("version", "1.2");
        // Unlike a TextBlock, a TextRun is not parsed as Markdown.
        ObjectNode paragraph = card.putArray("body").addObject().put("type", "RichTextBlock");
        paragraph.putArray("inlines").addObject().put("type", "TextRun").put("text", plainText());
        return body;
    }

    String plainText() {
        return text(UnaryOperator.identity());
    }

    /** For example, {@code [prod] Node down: w1: no session with its daemon}. */
    private String text(UnaryOperator<String> literal) {
        var problem = notification.problem();
        var kind = problem.kind().replace('-', ' ');
        var title = notification.resolved()
                ? "Resolved: " + kind
                : kind.substring(0, 1).toUpperCase(Locale.ROOT) + kind.substring(1);
        return "[" + literal.apply(webhook) + "] " + title + ": " + literal.apply(problem.subject())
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
        return codeSpan(line.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("@", "@" + ZERO_WIDTH_SPACE));
    }

    private static String codeSpan(String line) {
        return "`"
                + line.replace('`', '\'')
                        // In some Markdown dialects, a backslash would escape the closing backtick.
                        .replaceFirst("\\\\$", "\\\\ ")
                + "`";
    }
}
