package io.stackctl.cluster;

import java.time.Instant;
import java.util.List;

/** Which OIDC tokens the cluster accepts, and which it has already exchanged for a certificate. */
public record Federation(List<TrustRule> rules, List<Exchange> exchanges) {
    public static final Federation NONE = new Federation(List.of(), List.of());

    /**
     * A used token. The record is kept even if its trust rule or certificate is revoked, so that the token cannot be
     * used again.
     *
     * @param token a digest of the token's issuer and ID
     * @param until when both the token and the certificate have expired
     */
    public record Exchange(String token, String rule, ClientId client, Instant until) {}

    public Federation {
        rules = List.copyOf(rules);
        exchanges = List.copyOf(exchanges);
    }

    /** The exchanges that have not expired. */
    public List<Exchange> exchangesAt(Instant now) {
        return exchanges.stream()
                .filter(exchange -> now.isBefore(exchange.until))
                .toList();
    }
}
