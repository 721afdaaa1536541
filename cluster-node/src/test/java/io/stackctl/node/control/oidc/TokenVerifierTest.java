package io.stackctl.node.control.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.stackctl.fixtures.node.LoopbackIssuer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TokenVerifierTest {
    private static final String AUDIENCE = "stackctl:sha256:1";

    private final LoopbackIssuer issuer;
    private final TokenVerifier verifier = new TokenVerifier();

    TokenVerifierTest() throws IOException {
        issuer = new LoopbackIssuer();
    }

    @AfterEach
    void stop() {
        issuer.close();
    }

    private JobToken verify(String token, Duration later) throws TokenException, IssuerException {
        return verifier.verify(
                token, List.of(issuer.url()), List.of(AUDIENCE), Instant.now().plus(later));
    }

    private void assertRejected(String token, Duration later, String message) {
        assertThatThrownBy(() -> verify(token, later))
                .isInstanceOf(TokenException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining(token);
    }

    @Test
    void aTokenIsAcceptedOnlyInItsTimeAndForItsAudience() throws Exception {
        var token = issuer.sign(issuer.github(AUDIENCE));

        assertThat(verify(token, Duration.ZERO).id()).startsWith(issuer.url());
        assertRejected(token, Duration.ofMinutes(7), "expired");
        assertRejected(token, Duration.ofMinutes(-5), "not valid before");
        assertRejected(
                issuer.sign(issuer.github(AUDIENCE)
                        .claim("exp", Instant.now().plus(Duration.ofDays(30)).getEpochSecond())),
                Duration.ofHours(7),
                "expired");
        assertRejected(
                issuer.sign(issuer.github("https://github.com/acme")),
                Duration.ZERO,
                "wrong audience; request it for " + AUDIENCE);
        for (var claim : List.of("jti", "iat", "exp")) {
            assertRejected(issuer.sign(issuer.github(AUDIENCE).claim(claim, null)), Duration.ZERO, "lacks");
        }
        assertThat(issuer.requests()).as("discovery and keys, once").isEqualTo(2);
    }

    @Test
    void aTokenThatTheIssuerDidNotSignIsRejected() throws Exception {
        var claims = issuer.github(AUDIENCE).build();
        var symmetric = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
        symmetric.sign(new MACSigner(new byte[32]));
        var genuine = issuer.sign(issuer.github(AUDIENCE));
        var other = issuer.sign(issuer.github(AUDIENCE).claim("repository_id", "7"));

        assertRejected(new PlainJWT(claims).serialize(), Duration.ZERO, "not a signed JWT");
        assertRejected("a.b.c.d", Duration.ZERO, "not a signed JWT");
        assertRejected("bnVsbA.bnVsbA.bnVsbA", Duration.ZERO, "not a signed JWT");
        assertRejected("x".repeat(20_000), Duration.ZERO, "longer than");
        assertRejected(symmetric.serialize(), Duration.ZERO, "not signed with");
        assertRejected(
                other.substring(0, other.lastIndexOf('.')) + genuine.substring(genuine.lastIndexOf('.')),
                Duration.ZERO,
                "not signed with");
    }

    @Test
    void anIssuerWithoutARuleIsNeverContacted() {
        var token = issuer.sign(issuer.github(AUDIENCE));

        assertThatThrownBy(() -> verifier.verify(token, List.of(), List.of(AUDIENCE), Instant.now()))
                .hasMessageContaining("no rule trusts");
        assertThat(issuer.requests()).isZero();
    }

    @Test
    void aRotatedKeyIsFetchedAndTheWithdrawnKeyIsNoLongerAccepted() throws Exception {
        var old = issuer.sign(issuer.github(AUDIENCE));
        verify(old, Duration.ZERO);

        issuer.rotate();

        assertThat(verify(issuer.sign(issuer.github(AUDIENCE)), Duration.ZERO)
                        .claims()
                        .getAudience())
                .containsExactly(AUDIENCE);
        // Which of the two depends on whether another fetch is permitted yet.
        assertThatThrownBy(() -> verify(old, Duration.ZERO))
                .isInstanceOfAny(TokenException.class, IssuerException.class);
    }

    @Test
    void aDiscoveryDocumentThatCannotBeFetchedIsNotTheTokensFault() {
        var missing = issuer.url() + "/missing";
        var token = issuer.sign(issuer.github(AUDIENCE).issuer(missing));

        assertThatThrownBy(() -> verifier.verify(token, List.of(missing), List.of(AUDIENCE), Instant.now()))
                .isInstanceOf(IssuerException.class);
    }
}
