package io.stackctl.node.control.oidc;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.source.RateLimitReachedException;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import java.text.ParseException;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Checks that a token is authentic, current and meant for this cluster. */
final class TokenVerifier {
    private final IssuerKeys keys = new IssuerKeys();

    /**
     * Verifies a token.
     *
     * @param issuers the trusted issuers; no other address is contacted
     * @throws IssuerException if the issuer's keys cannot be fetched now
     */
    JobToken verify(String text, Collection<String> issuers, List<String> audiences, Instant now)
            throws TokenException, IssuerException {
        var claims = verifySignature(text, issuers);
        if (Stream.of("jti", "iat", "exp").anyMatch(claim -> claims.getClaim(claim) == null)) {
            throw new TokenException("the token lacks one of the claims jti, iat and exp");
        }
        if (Collections.disjoint(claims.getAudience(), audiences)) {
            throw new TokenException("the token has the wrong audience; request it for " + audiences.getFirst());
        }
        var issuedAt = claims.getIssueTime().toInstant();
        var notBefore = claims.getNotBeforeTime() == null
                ? issuedAt
                : Collections.max(List.of(issuedAt, claims.getNotBeforeTime().toInstant()));
        if (now.plus(OidcLimits.MAX_CLOCK_SKEW).isBefore(notBefore)) {
            throw new TokenException(
                    "the token is not valid before " + notBefore + "; the manager's clock reads " + now);
        }
        var expiresAt = Collections.min(
                List.of(claims.getExpirationTime().toInstant(), issuedAt.plus(OidcLimits.MAX_TOKEN_AGE)));
        if (!now.isBefore(expiresAt.plus(OidcLimits.MAX_CLOCK_SKEW))) {
            throw new TokenException("the token expired at " + expiresAt + "; log in earlier in the job");
        }
        return new JobToken(claims, expiresAt.plus(OidcLimits.MAX_CLOCK_SKEW));
    }

    private JWTClaimsSet verifySignature(String text, Collection<String> issuers)
            throws TokenException, IssuerException {
        if (text.length() > OidcLimits.MAX_TOKEN_LENGTH) {
            throw new TokenException("the token is longer than " + OidcLimits.MAX_TOKEN_LENGTH + " characters");
        }
        try {
            var token = parse(text);
            var issuer = token.getJWTClaimsSet().getIssuer();
            if (issuer == null || !issuers.contains(issuer)) {
                throw new TokenException(
                        "no rule trusts the token's issuer; an admin can add one with: stackctl swarm trust add");
            }
            var processor = new DefaultJWTProcessor<SecurityContext>();
            // Both providers sign with RS256. The token must not choose the algorithm.
            processor.setJWSKeySelector(
                    new JWSVerificationKeySelector<>(JWSAlgorithm.RS256, keys.forIssuer(issuer, issuers)));
            // The caller checks the claims, with the manager's clock and messages that name a remedy.
            processor.setJWTClaimsSetVerifier((_, _) -> {});
            return processor.process(token, null);
        } catch (ParseException malformed) {
            throw new TokenException("the token is not a signed JWT");
        } catch (KeySourceException unavailable) {
            throw new IssuerException(unavailable, unavailable instanceof RateLimitReachedException);
        } catch (BadJOSEException | JOSEException forged) {
            throw new TokenException("the token is not signed with a current RS256 key of its issuer");
        }
    }

    private static SignedJWT parse(String text) throws ParseException {
        try {
            var token = SignedJWT.parse(text);
            var _ = token.getJWTClaimsSet();
            return token;
        } catch (RuntimeException malformed) {
            // The library throws unchecked exceptions for some input, such as a header that is JSON's null.
            throw new ParseException(malformed.getClass().getSimpleName(), 0);
        }
    }
}
