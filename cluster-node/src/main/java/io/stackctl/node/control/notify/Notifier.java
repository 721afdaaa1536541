package io.stackctl.node.control.notify;

import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Ids;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Webhook;
import io.stackctl.node.control.leader.LeaderJobs;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.problem.NotificationQueue;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/*
 * A notification is committed to the Raft log before it is posted, and removed from the queue after the receiver has
 * accepted it. It is therefore repeated only if the leader is lost between the post and that removal.
 */
/** On the leader, queues a notification for each problem that begins or ends, delivers the queues, and sends heartbeats. */
public final class Notifier implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Notifier.class);

    private static final int MAX_PAUSE_INTERVALS = 10;

    private final Supplier<ClusterState> state;
    private final ControlLoop loop;
    private final ProblemMonitor monitor;
    private final NotifyLimits limits;
    private final WebhookSender sender;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LeaderJobs background;

    /** The webhooks that have a job. Each has its own, so that a slow receiver delays no other. */
    private final Set<String> served = ConcurrentHashMap.newKeySet();

    public Notifier(Supplier<ClusterState> state, ControlLoop loop, ProblemMonitor monitor) {
        this(state, loop, monitor, NotifyLimits.DEFAULT);
    }

    Notifier(Supplier<ClusterState> state, ControlLoop loop, ProblemMonitor monitor, NotifyLimits limits) {
        this.monitor = monitor;
        this.state = state;
        this.loop = loop;
        this.limits = limits;
        this.background = new LeaderJobs(loop, "send notifications");
        this.sender = new WebhookSender(System.getenv(), limits.postTimeout());
    }

    public void start() {
        background.poll(limits.pollInterval(), MAX_PAUSE_INTERVALS, _ -> poll());
    }

    /** Returns the time taken to find the problems. */
    private Duration poll() {
        var current = state.get();
        if (current.webhooks().isEmpty()) {
            return Duration.ZERO;
        }
        long startedAt = System.nanoTime();
        var problems = monitor.current();
        Duration searchTime = Duration.ofNanos(System.nanoTime() - startedAt);
        var at = Instant.now();
        for (var webhook : current.webhooks()) {
            if (!NotificationQueue.updated(webhook, problems, at, () -> "").equals(webhook)) {
                var _ = commit(
                        newId(), webhook.name(), (stored, ids) -> NotificationQueue.updated(stored, problems, at, ids));
            }
        }
        for (var webhook : state.get().webhooks()) {
            boolean hasWork = isHeartbeat(webhook) || !webhook.queue().isEmpty();
            if (hasWork && served.add(webhook.name())) {
                background.start(() -> serve(webhook));
            }
        }
        return searchTime;
    }

    private static boolean isHeartbeat(Webhook webhook) {
        return webhook.type() == Webhook.Type.HEARTBEAT;
    }

    private void serve(Webhook webhook) throws InterruptedException {
        try {
            if (isHeartbeat(webhook)) {
                sendHeartbeat(webhook);
            } else {
                deliver(webhook.name());
            }
        } finally {
            served.remove(webhook.name());
        }
    }

    /** Sends one heartbeat, and waits until the next is due. */
    private void sendHeartbeat(Webhook webhook) throws InterruptedException {
        var nextHeartbeat = Deadline.after(limits.heartbeatInterval());
        String previousError = webhook.deliveries().error();
        // The write comes first, because it proves that a quorum still accepts changes from this leader.
        if (!recordHeartbeat(webhook, previousError) || !isConfigured(webhook)) {
            return;
        }
        Optional<NotificationQueue.Failure> failure = sender.ping(state.get(), webhook);
        String error = failure.map(NotificationQueue.Failure::reason).orElse("");
        if (!error.equals(previousError)) {
            failure.ifPresent(_ -> LOG.warn("cannot send a heartbeat to webhook {}: {}", webhook.name(), error));
            var _ = recordHeartbeat(webhook, error);
        }
        while (!nextHeartbeat.hasExpired() && isConfigured(webhook)) {
            pause();
        }
    }

    private boolean recordHeartbeat(Webhook webhook, String error) {
        var result = new Webhook.Deliveries(Optional.of(Instant.now()), error, 0, 0);
        var updated = new Webhook(webhook.name(), webhook.type(), webhook.sealedUrl(), List.of(), List.of(), result);
        return commit(newId(), webhook.name(), (stored, _) -> isSame(stored, webhook) ? updated : stored);
    }

    private boolean isConfigured(Webhook webhook) {
        return state.get()
                .webhooks()
                .get(webhook.name())
                .filter(stored -> isSame(stored, webhook))
                .isPresent();
    }

    /** False if one has replaced the other under the same name. */
    private static boolean isSame(Webhook one, Webhook other) {
        return one.type() == other.type() && one.sealedUrl().equals(other.sealedUrl());
    }

    /** Delivers a webhook's notifications in order, until its queue is empty or this manager no longer leads. */
    private void deliver(String name) throws InterruptedException {
        for (var next = firstQueued(name); next.isPresent() && loop.isLeader(); next = firstQueued(name)) {
            attemptDelivery(name, next.get());
        }
    }

    /** Makes one attempt, records it, and waits until the next is due. */
    private void attemptDelivery(String name, Webhook.Notification notification) throws InterruptedException {
        var before = state.get();
        var webhook =
                before.webhooks().get(name).filter(stored -> stored.queue().contains(notification));
        if (webhook.isEmpty()) {
            return;
        }
        var failure = sender.send(before, webhook.get(), notification);
        var at = Instant.now();
        var after = NotificationQueue.recordAttempt(webhook.get(), notification.id(), failure, at);
        int failures = after.deliveries().failures();
        failure.ifPresent(failed -> LOG.warn(
                "cannot post to webhook {}: {}; {}",
                name,
                failed.reason(),
                failures == 0
                        ? "the notification is dropped"
                        : "retrying in " + limits.retryDelay(failures).toSeconds() + " s"));
        // Keep trying to commit the result, even during an election, so that this manager does not post again if it is
        // reelected.
        var id = newId();
        while (isFirstInQueue(name, notification)
                && !commit(
                        id,
                        name,
                        (stored, _) -> NotificationQueue.recordAttempt(stored, notification.id(), failure, at))) {
            pause();
        }
        var due = failures == 0 ? Deadline.expired() : Deadline.after(limits.retryDelay(failures));
        do {
            pause();
            // Stop waiting if the queue has changed: a webhook that replaces this one under the same name must not wait
            // for the old one's retry delay.
        } while (!due.hasExpired() && isFirstInQueue(name, notification));
    }

    private Optional<Webhook.Notification> firstQueued(String name) {
        return state.get()
                .webhooks()
                .get(name)
                .flatMap(webhook -> webhook.queue().stream().findFirst());
    }

    private boolean isFirstInQueue(String name, Webhook.Notification notification) {
        return firstQueued(name).equals(Optional.of(notification));
    }

    private boolean commit(RequestId id, String name, BiFunction<Webhook, Ids, Webhook> change) {
        try {
            return Replies.await(loop.submit(new WebhookRequests.UpdateQueue(id, name, change)));
        } catch (StatusException notCommitted) {
            LOG.debug("the notifications of webhook {} are postponed: {}", name, notCommitted.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private static RequestId newId() {
        return new RequestId(UUID.randomUUID().toString());
    }

    /** Ends the job as soon as this manager is stopping, so that only requests in flight delay the stop. */
    private void pause() throws InterruptedException {
        if (closed.await(limits.pollInterval().toNanos(), TimeUnit.NANOSECONDS)) {
            throw new InterruptedException();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        background.closeWithin(NotifyLimits.CLOSE_TIMEOUT);
    }
}
