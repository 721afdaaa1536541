package io.stackctl.node.control.oidc;

import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.jose.util.Resource;
import io.stackctl.cluster.TrustRule;
import io.stackctl.wire.web.WebClient;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.text.ParseException;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Finds and caches the signing keys of issuers through OIDC discovery. A token with an unknown key refreshes the cache, which is how a key rotation is noticed. */
final class IssuerKeys {
    private final ConcurrentMap<String, JWKSource<SecurityContext>> sources = new ConcurrentHashMap<>();

    /** {@code trusted} lists the issuers of all rules, and must include {@code issuer}. The keys of other issuers are dropped. */
    JWKSource<SecurityContext> forIssuer(String issuer, Collection<String> trusted) {
        sources.keySet().retainAll(trusted);
        return sources.computeIfAbsent(issuer, IssuerKeys::source);
    }

    private static JWKSource<SecurityContext> source(String issuer) {
        try {
            return JWKSourceBuilder.<SecurityContext>create(
                            URI.create(issuer + "/.well-known/openid-configuration")
                                    .toURL(),
                            discovery -> keys(issuer, discovery))
                    .refreshAheadCache(false)
                    .cache(
                            OidcLimits.KEY_CACHE_TTL.toMillis(),
                            OidcLimits.FETCH_TIMEOUT
                                    .plus(OidcLimits.RETRY_TIMEOUT)
                                    .multipliedBy(2)
                                    .toMillis())
                    .rateLimited(OidcLimits.REFETCH_INTERVAL.toMillis())
                    .build();
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException("a stored rule has an invalid issuer", impossible);
        }
    }

    private static Resource keys(String issuer, URL discovery) throws IOException {
        var web = new WebClient(
                System.getenv(), OidcLimits.FETCH_TIMEOUT, OidcLimits.RETRY_TIMEOUT, OidcLimits.MAX_DOCUMENT_BYTES);
        try {
            var document = JSONObjectUtils.parse(web.get(URI.create(discovery.toString()), Optional.empty()));
            var jwksUri = JSONObjectUtils.getString(document, "jwks_uri");
            if (!issuer.equals(JSONObjectUtils.getString(document, "issuer"))) {
                throw new IOException("its discovery document names another issuer");
            }
            // Require the scheme of the discovery URL, so that a remote issuer cannot direct the manager to a plain
            // HTTP port on the manager's own host.
            if (jwksUri == null
                    || !TrustRule.isSecure(jwksUri)
                    || !URI.create(jwksUri).getScheme().equals(discovery.getProtocol())) {
                throw new IOException("its discovery document has no https:// jwks_uri");
            }
            return new Resource(web.get(URI.create(jwksUri), Optional.empty()), "application/json");
        } catch (ParseException malformed) {
            throw new IOException("its discovery document is not valid JSON", malformed);
        }
    }
}
