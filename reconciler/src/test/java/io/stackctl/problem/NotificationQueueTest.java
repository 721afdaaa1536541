package io.stackctl.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NotificationQueueTest {
    private Webhook webhook = Webhook.of("test", Webhook.Type.JSON, Bytes.of(new byte[0]));
    private int lastId;

    private static Problems nodesDown(int count) {
        var problems = new Problems(Feature.MINIMUM_FORMAT);
        IntStream.range(0, count).forEach(node -> problems.add(problem("n" + node, "")));
        return problems;
    }

    private static Problem problem(String subject, String message) {
        return new Problem(
                ProblemKind.NODE_DOWN, subject, Problem.Severity.CRITICAL, subject, "", message, Remedy.NONE);
    }

    private void update(Problems problems) {
        webhook = NotificationQueue.updated(webhook, problems, Instant.EPOCH, () -> "id" + ++lastId);
    }

    private void attempt(Optional<NotificationQueue.Failure> failure) {
        webhook = NotificationQueue.recordAttempt(
                webhook, webhook.queue().getFirst().id(), failure, Instant.EPOCH);
    }

    private List<Webhook.Notification> deliverAll(Problems problems) {
        var sent = new ArrayList<Webhook.Notification>();
        for (update(problems); !webhook.queue().isEmpty(); update(problems)) {
            assertThat(webhook.queue()).hasSizeLessThanOrEqualTo(ProblemLimits.MAX_QUEUE_SIZE);
            sent.add(webhook.queue().getFirst());
            attempt(Optional.empty());
        }
        return sent;
    }

    @Test
    void moreProblemsThanTheQueueHoldsAreEachReportedOnceUpToTheLimitOfOpenProblems() {
        var begun = deliverAll(nodesDown(ProblemLimits.MAX_OPEN_PROBLEMS + 50));
        assertThat(begun).hasSize(ProblemLimits.MAX_OPEN_PROBLEMS).noneMatch(Webhook.Notification::resolved);
        assertThat(begun).extracting(Webhook.Notification::problem).doesNotHaveDuplicates();

        var ended = deliverAll(nodesDown(0));
        assertThat(ended).allMatch(Webhook.Notification::resolved);
        assertThat(ended)
                .extracting(Webhook.Notification::problem)
                .containsExactlyElementsOf(
                        begun.stream().map(Webhook.Notification::problem).toList());
    }

    @Test
    void aNotificationIsDroppedAfterItsLastAttemptOrAPermanentFailure() {
        update(nodesDown(3));
        for (int attempt = 0; attempt < ProblemLimits.MAX_ATTEMPTS; attempt++) {
            assertThat(webhook.queue()).hasSize(3);
            attempt(Optional.of(new NotificationQueue.Failure("HTTP status 503", true)));
        }
        assertThat(webhook.queue()).hasSize(2);
        attempt(Optional.of(new NotificationQueue.Failure("HTTP status 404", false)));
        assertThat(webhook.queue()).hasSize(1);
        assertThat(webhook.deliveries())
                .isEqualTo(new Webhook.Deliveries(Optional.of(Instant.EPOCH), "HTTP status 404", 0, 2));
    }

    @Test
    void theLateResultOfAFormerLeaderRemovesNoOtherNotification() {
        update(nodesDown(2));
        attempt(Optional.empty());
        assertThat(NotificationQueue.recordAttempt(webhook, "id1", Optional.empty(), Instant.EPOCH))
                .isEqualTo(webhook);
    }

    @Test
    void aMessageIsOneShortLineWithoutTheOutputOfAHealthCheck() {
        var problems = new Problems(Feature.MINIMUM_FORMAT);
        problems.add(problem("web\nforged", "exit 1: dockerexec: unhealthy container: password=hunter2"));
        problems.add(problem("web", Character.toString(0x1F600).repeat(10_000)));
        assertThat(problems.forWebhooks().getFirst().subject()).isEqualTo("web forged");
        assertThat(problems.forWebhooks().getFirst().message()).isEqualTo("exit 1: unhealthy");
        assertThat(problems.forWebhooks().getLast().message())
                .isEqualTo(Character.toString(0x1F600).repeat(ProblemLimits.MAX_MESSAGE_LENGTH - 3) + "...");
    }
}
