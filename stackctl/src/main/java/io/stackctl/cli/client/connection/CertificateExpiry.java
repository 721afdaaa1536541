package io.stackctl.cli.client.connection;

import io.stackctl.problem.ClientValidity;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * What the CLI says about a client certificate that expires soon or has expired.
 *
 * @param source the file or variable that holds the certificate
 * @param context the context that the certificate belongs to
 */
record CertificateExpiry(ClientCertificate certificate, String source, Optional<String> context) {
    /** Managers date a certificate back by this much, to allow for clock skew. */
    private static final Duration BACKDATE = Duration.ofHours(1);

    /** Returns empty unless the certificate needs to be replaced. */
    Optional<String> warning(Instant now) {
        return validity().needsAttention(now)
                ? Optional.of("WARNING: the client certificate " + source + " expires at " + certificate.expires()
                        + ". " + remedy(now))
                : Optional.empty();
    }

    String refusal(Instant now) {
        return "the client certificate " + source + " expired at " + certificate.expires()
                + "; this host's clock reads " + now.truncatedTo(ChronoUnit.SECONDS) + ". "
                + (validity().isShortLived() ? "If it came from a login with a token, log in again. " : "")
                + remedy(now);
    }

    private String remedy(Instant now) {
        if (certificate.heading().isEmpty()) {
            return "An admin can create a new one, and must name its role and stacks: "
                    + "stackctl swarm client create NAME --role deploy --stack PATTERN";
        }
        var heading = certificate.heading().get();
        if (context.isPresent() && heading.grant().isAdmin() && !validity().hasEnded(now)) {
            return "Renew it with: stackctl context update " + context.get() + " --renew";
        }
        String installation = context.map(name -> "\nThen copy the file here and run: stackctl context update " + name
                        + " --certificate " + validity().replacementFile(heading.name()))
                .orElse("");
        return "An admin can create a new one with the role that this one was issued with: "
                + validity().replacementCommand(heading.name(), heading.grant()) + installation;
    }

    private ClientValidity validity() {
        var issued = certificate.chain().getFirst().getNotBefore().toInstant().plus(BACKDATE);
        return new ClientValidity(issued, certificate.expires());
    }
}
