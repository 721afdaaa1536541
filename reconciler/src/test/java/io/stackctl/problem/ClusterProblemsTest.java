package io.stackctl.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Quarantine;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Webhook;
import io.stackctl.cluster.Workload;
import io.stackctl.cluster.reason.ForeignWriter;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.plan.Deploys;
import io.stackctl.plan.Specs;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterProblemsTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final Webhook WEBHOOK = Webhook.of("test", Webhook.Type.JSON, Bytes.of(new byte[0]));

    private static Problems problems() {
        var failure = Optional.of(new BackupStatus.Failure(NOW, 1, "full"));
        var backup = new BackupStatus(
                "far",
                BackupStatus.Subject.of(BackupStatus.Kind.CLUSTER),
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                failure);
        return Problems.of(
                ClusterState.EMPTY.with(List.of(
                        new Change.PutNode(Deploys.node("n1").with(Node.NodeStatus.ready("", SyncState.EXCLUDED), NOW)),
                        quarantine("bank"),
                        quarantine("shop"),
                        new Change.PutBackupStatus(backup))),
                NOW);
    }

    private static Change quarantine(String stack) {
        return new Change.PutQuarantine(
                new Quarantine(new Workload.OfStack(new StackId(stack)), stack, NOW, "reconciling", "a bug"));
    }

    private static Webhook notified(Webhook webhook, Problems problems) {
        return NotificationQueue.updated(webhook, problems, NOW, () -> "id");
    }

    private static Grant viewer(String stacks) {
        return new Grant(Grant.Role.VIEW, List.of(stacks), List.of());
    }

    @Test
    void aForeignWriterThatATaskReportsIsAProblemOfItsStack() {
        var cluster = new Deploys("n1");
        cluster.deploy(Specs.stack("shop", Specs.service("shop_db", "shop_default")));
        cluster.settle();
        Task task = cluster.state().tasks().values().findFirst().orElseThrow();
        var warning = new ForeignWriter("shop-db-1", "shop_data").warning();
        cluster.change(new Change.PutTask(task.reporting(task.status().withTypedWarnings(List.of(warning)))));

        assertThat(Problems.of(cluster.state(), NOW).visibleTo(viewer("shop")))
                .filteredOn(problem -> problem.kind() == ProblemKind.VOLUME_CONFLICT)
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("shop-db-1", "shop_data"));
    }

    @Test
    void aScopedRoleSeesOnlyTheNodesAndItsOwnStacks() {
        assertThat(problems().visibleTo(viewer("shop"))).map(Problem::subject).containsExactly("n1", "shop");
        assertThat(problems().visibleTo(viewer("*"))).map(Problem::subject).containsExactly("n1", "bank", "shop");
        assertThat(problems().visibleTo(Grant.ADMIN))
                .map(Problem::subject)
                .containsExactly("n1", "bank", "shop", "far");
    }

    @Test
    void aNewLeaderDoesNotResolveWhatItHasYetToDetect() {
        Webhook firing = notified(WEBHOOK, problems());
        Problems none = Problems.of(ClusterState.EMPTY, NOW);
        assertThat(notified(firing, none).openProblems()).isEmpty();

        none.awaitRediscovery();
        assertThat(notified(firing, none).openProblems())
                .map(ClusterProblem::subject)
                .containsExactly("n1", "bank", "shop");
    }

    @Test
    void newKindsAreQueuedOnlyOnceEveryManagerDetectsThem() {
        assertThat(queuedKinds(13)).containsExactly("quarantined");
        assertThat(queuedKinds(14)).containsExactlyInAnyOrder("quarantined", "firewall-bypassed");
    }

    private static List<String> queuedKinds(int format) {
        var problems = new Problems(format);
        for (var kind : List.of(ProblemKind.QUARANTINED, ProblemKind.FIREWALL_BYPASSED)) {
            problems.add(new Problem(kind, "a", Problem.Severity.WARNING, "a", "", "text", Remedy.of("fix it")));
        }
        return notified(WEBHOOK, problems).queue().stream()
                .map(sent -> sent.problem().kind())
                .toList();
    }
}
