package io.stackctl.cli.client.connection;

import io.stackctl.cluster.Grant;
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
public record CertificateExpiry(ClientCertificate certificate, String source, Optional<String> context) {
    /** Managers date a certificate back by this much, to allow for clock skew. */
    private static final Duration BACKDATE = Duration.ofHours(1);

    boolean needsAttention(Instant now) {
        return validity().needsAttention(now);
    }

    /** {@code current} is what the cluster grants the certificate now, or empty if no manager has reported that. */
    public String warning(Optional<Grant> current) {
        return "WARNING: the client certificate " + source + " expires at " + certificate.expires() + ". "
                + remedy(current);
    }

    String refusal(Instant now) {
        return "the client certificate " + source + " expired at " + certificate.expires()
                + "; this host's clock reads " + now.truncatedTo(ChronoUnit.SECONDS) + ". "
                + (validity().isShortLived() ? "If it came from a login with a token, log in again. " : "")
                + remedy(Optional.empty());
    }

    private String remedy(Optional<Grant> current) {
        if (context.isPresent() && current.filter(Grant::isAdmin).isPresent()) {
            return "Renew it with: stackctl context update " + context.get() + " --renew";
        }
        // The role may have been narrowed since the file was written, so its heading never justifies an admin's rights.
        Optional<Grant> grant = current.or(
                () -> certificate.heading().map(CertificateHeading::grant).filter(issued -> !issued.isAdmin()));
        String name = certificate.heading().map(CertificateHeading::name).orElse("NAME");
        if (grant.isEmpty()) {
            return "An admin can create a new one, and must name its role and stacks, which doctor shows: "
                    + "stackctl swarm client create " + name + " --role deploy --stack PATTERN";
        }
        String role = current.isPresent() ? "its current role" : "the role that this one was issued with";
        String installation = context.map(owner -> "\nThen copy the file here and run: stackctl context update " + owner
                        + " --certificate " + validity().replacementFile(name))
                .orElse("");
        return "An admin can create a new one with " + role + ": " + validity().replacementCommand(name, grant.get())
                + installation;
    }

    private ClientValidity validity() {
        var issued = certificate.chain().getFirst().getNotBefore().toInstant().plus(BACKDATE);
        return new ClientValidity(issued, certificate.expires());
    }
}
