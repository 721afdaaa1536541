package io.stackctl.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.Webhook;
import io.stackctl.plan.Deploys;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExpiryProblemsTest {
    private static final Grant DEPLOY = new Grant(Grant.Role.DEPLOY, List.of("shop*"), List.of("network=proxy"));
    private static final Bytes EMPTY = Bytes.of(new byte[0]);

    private static Instant day(int number) {
        return Instant.EPOCH.plus(Duration.ofDays(number));
    }

    private static Trust.Client client(String id, int from, int to) {
        return new Trust.Client(new ClientId(id), "ci", day(from), day(to), "root", DEPLOY);
    }

    private static ClusterState cluster(Trust.Client... clients) {
        var trust = new Trust(
                "root",
                Optional.empty(),
                Trust.CERTIFICATE_LIFE,
                EMPTY,
                EMPTY,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(clients));
        return ClusterState.EMPTY.with(List.of(
                new Change.PutSettings(ClusterSettings.INITIAL.withFormat(Feature.MINIMUM_FORMAT)),
                new Change.PutTrust(trust)));
    }

    @Test
    void adminsAreWarnedWithACommandThatKeepsTheGrant() {
        var state = cluster(client("a", 0, 30));
        assertThat(Problems.of(state, day(22)).active()).isEmpty();
        var problems = Problems.of(state, day(23));
        assertThat(problems.visibleTo(DEPLOY)).isEmpty();
        assertThat(problems.visibleTo(Grant.ADMIN).getFirst().remedy().text())
                .contains("create ci --role deploy --stack 'shop*' --allow network=proxy --valid 30d", "client rm a");
    }

    @Test
    void aWebhookHearsOfTheWarningTheExpiryAndTheReplacement() {
        var webhook = Webhook.of("test", Webhook.Type.JSON, EMPTY);
        var old = client("a", 0, 30);
        for (int number : List.of(23, 24, 30, 31)) {
            webhook =
                    NotificationQueue.updated(webhook, Problems.of(cluster(old), day(number)), day(number), () -> "id");
        }
        assertThat(webhook.queue()).hasSize(2);
        var replaced = Problems.of(cluster(old, client("b", 32, 62)), day(32));
        assertThat(NotificationQueue.updated(webhook, replaced, day(32), () -> "id")
                        .openProblems())
                .isEmpty();
    }

    @Test
    void onlyACertificateWithTheSameRoleAndAllTheStacksIsAReplacement() {
        assertThat(problemsAfterIssuing(Grant.Role.VIEW, "shop*")).hasSize(1);
        assertThat(problemsAfterIssuing(Grant.Role.ADMIN)).hasSize(1);
        assertThat(problemsAfterIssuing(Grant.Role.DEPLOY, "shop", "blog")).hasSize(1);
        assertThat(problemsAfterIssuing(Grant.Role.DEPLOY, "shop*", "blog")).isEmpty();
        assertThat(problemsAfterIssuing(Grant.Role.DEPLOY, "*")).isEmpty();
    }

    private static List<Problem> problemsAfterIssuing(Grant.Role role, String... stacks) {
        var later = client("b", 24, 54).withGrant(new Grant(role, List.of(stacks), List.of()));
        return Problems.of(cluster(client("a", 0, 30), later), day(25)).active();
    }

    @Test
    void shortLivedAndLongExpiredCertificatesAreNotReported() {
        assertThat(Problems.of(cluster(client("a", 0, 1)), day(1)).active()).isEmpty();
        assertThat(Problems.of(cluster(client("a", 0, 30)), day(44)).active()).isEmpty();
    }

    @Test
    void aNodeThatStaysDownIsReportedBeforeItsCertificateCanExpire() {
        var down = Deploys.node("n1").with(new Node.NodeStatus(Node.State.DOWN, "", "", Optional.empty()), day(0));
        var state = cluster().with(List.of(new Change.PutNode(down)));
        assertThat(Problems.of(state, day(1)).active())
                .extracting(Problem::kind)
                .containsExactly(ProblemKind.NODE_DOWN);
        assertThat(Problems.of(state, day(19)).active())
                .extracting(Problem::kind)
                .contains(ProblemKind.CERTIFICATE_EXPIRY);
    }

    @Test
    void theRootIsReportedInItsLastNinetyDays() {
        var found = new Problems(12);
        ExpiryProblems.findRoot(day(100), day(9), found);
        assertThat(found.active()).isEmpty();
        ExpiryProblems.findRoot(day(100), day(10), found);
        assertThat(found.active().getFirst().remedy().text()).endsWith("stackctl swarm ca --rotate");
    }
}
