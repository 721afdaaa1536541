package io.stackctl.problem;

import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Advances a webhook's queue. */
public final class NotificationQueue {
    private NotificationQueue() {}

    /** Why an attempt to deliver a notification failed. {@code temporary} is true if a retry can succeed. */
    public record Failure(String reason, boolean temporary) {}

    /**
     * Queues a notification for each problem that has begun or ended. A change that does not fit in the queue is not
     * recorded either, so a later call finds it again.
     */
    public static Webhook updated(Webhook webhook, Problems problems, Instant now, Ids ids) {
        if (webhook.type() == Webhook.Type.HEARTBEAT) {
            return webhook;
        }
        var open = new LinkedHashMap<String, ClusterProblem>();
        var queue = new ArrayList<>(webhook.queue());
        for (var problem : webhook.openProblems()) {
            if (problems.ended(problem) && queue.size() < ProblemLimits.MAX_QUEUE_SIZE) {
                queue.add(new Webhook.Notification(ids.next(), true, problem, now));
            } else {
                open.put(problem.key(), problem);
            }
        }
        for (var problem : problems.forWebhooks()) {
            var known = open.get(problem.key());
            boolean begins = known == null ? open.size() < ProblemLimits.MAX_OPEN_PROBLEMS : recurs(known, problem);
            if (begins && queue.size() < ProblemLimits.MAX_QUEUE_SIZE) {
                queue.add(new Webhook.Notification(ids.next(), false, problem, now));
                open.put(problem.key(), problem);
            }
        }
        return new Webhook(
                webhook.name(),
                webhook.type(),
                webhook.sealedUrl(),
                new ArrayList<>(open.values()),
                queue,
                webhook.deliveries());
    }

    /** An edit of a node that is down makes its overdue reboot look recent again, which is not news. */
    private static boolean recurs(ClusterProblem known, ClusterProblem current) {
        return ProblemKind.ofLabel(current.kind()) == ProblemKind.NODE_DOWN
                ? current.occurrence() > known.occurrence()
                : current.occurrence() != known.occurrence();
    }

    /** Records an attempt to deliver the notification with that ID. Changes nothing unless it is the first in the queue. */
    public static Webhook recordAttempt(Webhook webhook, String id, Optional<Failure> failure, Instant now) {
        var queue = webhook.queue();
        if (queue.isEmpty() || !queue.getFirst().id().equals(id)) {
            return webhook;
        }
        int failures = webhook.deliveries().failures() + 1;
        boolean retries = failure.filter(Failure::temporary).isPresent() && failures < ProblemLimits.MAX_ATTEMPTS;
        var deliveries = new Webhook.Deliveries(
                Optional.of(now),
                failure.map(Failure::reason).orElse(""),
                retries ? failures : 0,
                webhook.deliveries().dropped() + (failure.isPresent() && !retries ? 1 : 0));
        return new Webhook(
                webhook.name(),
                webhook.type(),
                webhook.sealedUrl(),
                webhook.openProblems(),
                retries ? queue : queue.subList(1, queue.size()),
                deliveries);
    }
}
