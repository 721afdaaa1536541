package io.stackctl.node.control.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Federation;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.TrustRule;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.plan.Consent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FederationRequestsTest {
    private static final TrustRule RULE = new TrustRule(
            "shop",
            TrustRule.Provider.GITLAB,
            "https://gitlab.example",
            42,
            Optional.empty(),
            Optional.empty(),
            new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of()),
            TrustRule.LIFE,
            List.of(),
            Optional.empty());
    private static final RequestId ID = new RequestId("request");

    private Instant now = Instant.EPOCH;
    private ClusterState state = ClusterState.EMPTY.with(new Change.PutTrust(new Trust(
            "root",
            Optional.empty(),
            Trust.CERTIFICATE_LIFE,
            Bytes.of(new byte[1]),
            Bytes.of(new byte[1]),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of())));

    /** Applies the request, and returns its refusal or an empty string. */
    private <T> String query(Request<T> request) {
        return switch (HazardGate.decide(
                request, state, new Request.Context(now, new RandomIds()), _ -> Optional.empty())) {
            case Request.Planned.Refused<T>(var refusal) -> refusal.message();
            case Request.Planned.Accepted<T>(var changes, var _) -> {
                state = state.with(changes);
                yield "";
            }
        };
    }

    private void addRule() {
        assertThat(query(new FederationRequests.AddRule(ID, RULE, accepting(RULE))))
                .isEmpty();
    }

    private static Consent accepting(TrustRule rule) {
        return new Consent(List.of("expose:trust/" + rule.name()), "tester");
    }

    private FederationRequests.Exchange exchange(String token) {
        var until = now.plus(TrustRule.LIFE);
        var client = new Trust.Client(new ClientId(token), token, now, until, JoinToken.digestInHex("root"))
                .withGrant(RULE.grant());
        return new FederationRequests.Exchange(
                ID, RULE, until, new Federation.Exchange(token, RULE.name(), client.id(), until), client);
    }

    @Test
    void aRuleNameIsUnique() {
        addRule();
        assertThat(query(new FederationRequests.AddRule(ID, RULE, Consent.NONE)))
                .contains("already exists");
    }

    @Test
    void aTokenStaysUsedAfterItsRuleIsReplaced() {
        addRule();
        assertThat(query(exchange("one"))).isEmpty();

        assertThat(query(new FederationRequests.RemoveRules(ID, List.of("shop"))))
                .isEmpty();
        assertThat(state.trust().orElseThrow().clients()).isEmpty();
        assertThat(query(exchange("two"))).contains("was removed");
        addRule();
        assertThat(query(exchange("one"))).contains("already used");
    }

    @Test
    void expiredRecordsMakeRoomWithoutRevivingTheirTokens() {
        addRule();
        for (int job = 0; job < OidcLimits.MAX_CERTIFICATES_PER_RULE; job++) {
            assertThat(query(exchange("job" + job))).isEmpty();
        }
        assertThat(query(exchange("more"))).contains("100 valid certificates for rule shop");
        var slowReplay = exchange("job0");

        now = now.plus(Duration.ofHours(1));

        assertThat(query(exchange("more"))).isEmpty();
        assertThat(state.trust().orElseThrow().federation().exchanges()).hasSize(1);
        assertThat(query(slowReplay)).contains("expired");
    }

    @Test
    void aRuleMayRestrictItsEvents() {
        var rule = new TrustRule(
                "strict",
                RULE.provider(),
                RULE.issuer(),
                42,
                RULE.ref(),
                RULE.environment(),
                RULE.grant(),
                RULE.life(),
                List.of("push"),
                Optional.empty());

        assertThat(query(new FederationRequests.AddRule(ID, rule, accepting(rule))))
                .isEmpty();
    }
}
