package io.stackctl.wire;

import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.Webhook;
import io.stackctl.wire.proto.ClusterProblemMessage;
import io.stackctl.wire.proto.NotificationMessage;
import io.stackctl.wire.proto.WebhookMessage;
import io.stackctl.wire.proto.WebhookTypeMessage;

/** Converts webhooks to and from messages. */
public final class WebhookCodec {
    private WebhookCodec() {}

    public static WebhookMessage toMessage(Webhook webhook) {
        var deliveries = webhook.deliveries();
        var message = WebhookMessage.newBuilder()
                .setName(webhook.name())
                .setType(basicType(webhook.type()))
                .setExtendedType(extendedType(webhook.type()))
                .setSealedUrl(Scalars.toMessage(webhook.sealedUrl()))
                .setError(deliveries.error())
                .setFailures(deliveries.failures())
                .setDropped(deliveries.dropped());
        deliveries.lastAttempt().ifPresent(at -> message.setLastAttempt(Scalars.toMessage(at)));
        webhook.openProblems().forEach(problem -> message.addOpen(toMessage(problem)));
        webhook.queue()
                .forEach(notification -> message.addQueue(NotificationMessage.newBuilder()
                        .setId(notification.id())
                        .setResolved(notification.resolved())
                        .setProblem(toMessage(notification.problem()))
                        .setAt(Scalars.toMessage(notification.at()))));
        return message.build();
    }

    /** The closest type that 1.0.0 knows. */
    public static WebhookTypeMessage basicType(Webhook.Type type) {
        return type == Webhook.Type.SLACK
                ? WebhookTypeMessage.WEBHOOK_TYPE_SLACK
                : WebhookTypeMessage.WEBHOOK_TYPE_JSON;
    }

    public static WebhookTypeMessage extendedType(Webhook.Type type) {
        return switch (type) {
            case JSON, SLACK -> WebhookTypeMessage.WEBHOOK_TYPE_UNSPECIFIED;
            case DISCORD -> WebhookTypeMessage.WEBHOOK_TYPE_DISCORD;
            case TEAMS -> WebhookTypeMessage.WEBHOOK_TYPE_TEAMS;
            case NTFY -> WebhookTypeMessage.WEBHOOK_TYPE_NTFY;
            case HEARTBEAT -> WebhookTypeMessage.WEBHOOK_TYPE_HEARTBEAT;
        };
    }

    private static ClusterProblemMessage toMessage(ClusterProblem problem) {
        return ClusterProblemMessage.newBuilder()
                .setKind(problem.kind())
                .setKey(problem.key())
                .setOccurrence(problem.occurrence())
                .setSubject(problem.subject())
                .setStack(problem.stack())
                .setMessage(problem.message())
                .build();
    }

    public static Webhook read(WebhookMessage message) throws DecodeException {
        return new Webhook(
                message.getName(),
                type(message.getType(), message.getExtendedType()),
                Scalars.fromMessage(message.getSealedUrl()),
                Decoding.each(message.getOpenList(), WebhookCodec::problem),
                Decoding.each(message.getQueueList(), WebhookCodec::notification),
                new Webhook.Deliveries(
                        Decoding.when(
                                message.hasLastAttempt(), message.getLastAttempt(), at -> Scalars.fromMessage(at)),
                        message.getError(),
                        message.getFailures(),
                        message.getDropped()));
    }

    public static Webhook.Type type(WebhookTypeMessage basic, WebhookTypeMessage extended) throws DecodeException {
        return switch (extended == WebhookTypeMessage.WEBHOOK_TYPE_UNSPECIFIED ? basic : extended) {
            case WEBHOOK_TYPE_JSON -> Webhook.Type.JSON;
            case WEBHOOK_TYPE_SLACK -> Webhook.Type.SLACK;
            case WEBHOOK_TYPE_DISCORD -> Webhook.Type.DISCORD;
            case WEBHOOK_TYPE_TEAMS -> Webhook.Type.TEAMS;
            case WEBHOOK_TYPE_NTFY -> Webhook.Type.NTFY;
            case WEBHOOK_TYPE_HEARTBEAT -> Webhook.Type.HEARTBEAT;
            case WEBHOOK_TYPE_UNSPECIFIED, UNRECOGNIZED -> throw new DecodeException("a webhook has an unknown type");
        };
    }

    private static Webhook.Notification notification(NotificationMessage message) throws DecodeException {
        return new Webhook.Notification(
                message.getId(),
                message.getResolved(),
                problem(message.getProblem()),
                Scalars.fromMessage(message.getAt()));
    }

    private static ClusterProblem problem(ClusterProblemMessage message) {
        return new ClusterProblem(
                message.getKind(),
                message.getKey(),
                message.getOccurrence(),
                message.getSubject(),
                message.getStack(),
                message.getMessage());
    }
}
