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
                .setType(toMessage(webhook.type()))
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

    public static WebhookTypeMessage toMessage(Webhook.Type type) {
        return switch (type) {
            case JSON -> WebhookTypeMessage.WEBHOOK_TYPE_JSON;
            case SLACK -> WebhookTypeMessage.WEBHOOK_TYPE_SLACK;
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
                type(message.getType()),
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

    public static Webhook.Type type(WebhookTypeMessage type) throws DecodeException {
        return switch (type) {
            case WEBHOOK_TYPE_JSON -> Webhook.Type.JSON;
            case WEBHOOK_TYPE_SLACK -> Webhook.Type.SLACK;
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
