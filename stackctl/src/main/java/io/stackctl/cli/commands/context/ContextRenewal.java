package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.CertificateClient;
import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.NamedContexts.NamedContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Renews a context's client certificate, authenticating with the current one, which must still be valid. */
public final class ContextRenewal {
    private final CommandContext context;

    public ContextRenewal(CommandContext context) {
        this.context = context;
    }

    /** Requests and saves a new certificate, then revokes the old one. {@code after} is the updated context. */
    void run(NamedContext before, NamedContext after, Duration lifetime)
            throws CommandException, ClusterException, InterruptedException {
        if (!(before.host() instanceof HostAddress.Tcp tcp) || tcp.certificate().isEmpty()) {
            throw CommandException.error("context \"" + before.name() + "\" has no client certificate to renew");
        }
        var old = ClientCertificate.read(tcp.certificate().get());
        old.checkNotExpired(
                tcp.certificate().get().toString(),
                Optional.of(before.name()),
                context.clock().instant());
        replace(before, after, lifetime);
        try (var client = context.connector().connect(context.contexts().host(before.name()))) {
            for (var removed : client.certificates().revoke(List.of(old.id()))) {
                if (removed.hasError()) {
                    context.printNotice(removed.getError());
                }
            }
        }
    }

    private void replace(NamedContext before, NamedContext after, Duration lifetime)
            throws CommandException, ClusterException, InterruptedException {
        var created = ContextCertificate.requestCertificate(context, before.host(), before.name(), lifetime);
        context.contexts().replace(after, Optional.of(created));
    }

    /** A context and the certificate to request for it. */
    public record PendingRenewal(NamedContext namedContext, CertificateClient.CertificateRequest request) {}

    /**
     * Prepares a replacement for the active context's certificate, which a root CA rotation will invalidate. The
     * replacement expires at the same time as the current certificate. Returns empty if the CLI uses no certificate, or
     * one that does not belong to a context.
     */
    public Optional<PendingRenewal> prepareForRotation() throws CommandException, ClusterException {
        var name = context.globals().certificate.isEmpty() ? context.contextName() : Optional.<String>empty();
        if (name.isEmpty()) {
            return Optional.empty();
        }
        var namedContext = context.contexts().find(name.get());
        if (!(namedContext.host() instanceof HostAddress.Tcp tcp)
                || tcp.certificate().isEmpty()) {
            return Optional.empty();
        }
        var expiry = ClientCertificate.read(tcp.certificate().get()).expires();
        var lifetime = Duration.between(context.clock().instant(), expiry);
        return Optional.of(
                new PendingRenewal(namedContext, ContextCertificate.request(context, namedContext.name(), lifetime)));
    }

    /** Saves the certificate issued with the rotation. */
    public void completeAfterRotation(PendingRenewal renewal, CertificateClient.IssuedCertificate issued)
            throws CommandException, ClusterException {
        context.contexts().replace(renewal.namedContext(), Optional.of(issued.text()));
        context.printNotice(ContextCertificate.summary(issued.client()));
    }
}
