package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.trust.Authority;
import io.stackctl.node.trust.JoinToken;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificateRequestsTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final Trust TRUST = Authority.create(NOW).trust(Trust.CERTIFICATE_LIFE);

    private static Trust.Client client(String id, String name, int hours) {
        return client(id, name, hours, JoinToken.digestInHex(TRUST.issuingRoot()));
    }

    private static Trust.Client client(String id, String name, int hours, String root) {
        return new Trust.Client(new ClientId(id), name, NOW, NOW.plus(Duration.ofHours(hours)), root);
    }

    private static final ClusterState STATE =
            ClusterState.EMPTY.with(List.of(new Change.PutTrust(TRUST.withClients(List.of(
                    client("abc1", "ci", 5),
                    client("abd2", "ci", 5),
                    client("x3", "ann", 5),
                    client("y4", "old", 0))))));

    private static <T> ClusterState after(Request<T> request) {
        var planned = request.plan(STATE, new Request.Context(NOW, new RandomIds()));
        assertThat(planned).isInstanceOf(Request.Planned.Accepted.class);
        return STATE.with(((Request.Planned.Accepted<T>) planned).changes());
    }

    private static List<String> ids(ClusterState state) {
        return state.trust().orElseThrow().clients().stream()
                .map(client -> client.id().value())
                .toList();
    }

    @Test
    void oneThatIsAdmittedJoinsThoseThatHold() {
        assertThat(ids(after(new ClientCertificateRequests.Admit(new RequestId("r"), client("z5", "bob", 1)))))
                .containsExactly("abc1", "abd2", "x3", "z5");
    }

    @Test
    void oneOfARootThatIsGoingIsRequestedAgain() {
        var request = new ClientCertificateRequests.Admit(new RequestId("r"), client("z5", "bob", 1, "another root"));
        assertThat(request.plan(STATE, new Request.Context(NOW, new RandomIds())))
                .isInstanceOf(Request.Planned.Refused.class)
                .asString()
                .contains("request the certificate again");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ci | x3",
                "abc1 | abd2 x3",
                "abd | abc1 x3",
                "ann x | abc1 abd2",
                "ci ann | ''",
            })
    void aNameRevokesAllOfThatNameAndABeginningOne(String named, String left) {
        var request = new ClientCertificateRequests.Revoke(new RequestId("r"), Arrays.asList(named.split(" ", -1)));
        assertThat(String.join(" ", ids(after(request)))).isEqualTo(left);
    }

    @ParameterizedTest
    @CsvSource({"ab", "none"})
    void whatFitsNoneOrSeveralGetsAResponseAndChangesNothing(String named) {
        var request = new ClientCertificateRequests.Revoke(new RequestId("r"), List.of(named));
        assertThat(after(request)).isEqualTo(STATE);
    }

    @Test
    void aGrantIsReplacedForEveryCertificateOfTheName() {
        var grant = new Grant(Grant.Role.VIEW, List.of("shop"), List.of());
        var context = new Request.Context(NOW, new RandomIds());
        var update = new ClientCertificateRequests.Update(new RequestId("r"), List.of("ci"), grant);

        var changes = ((Request.Planned.Accepted<?>) update.plan(STATE, context)).changes();
        assertThat(STATE.with(changes).trust().orElseThrow().clients())
                .extracting(Trust.Client::grant)
                .containsExactly(grant, grant, Grant.ADMIN);
    }
}
