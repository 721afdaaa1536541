package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cli.listing.ContextRows;
import java.util.Optional;

/** Reads the client certificates stored in contexts. */
public final class Certificates {
    private Certificates() {}

    /** Returns empty if there is no certificate or it cannot be read. */
    static Optional<ClientCertificate> of(HostAddress.Tcp host) {
        try {
            return host.certificate().isPresent()
                    ? Optional.of(ClientCertificate.read(host.certificate().get()))
                    : Optional.empty();
        } catch (ClusterException damaged) {
            return Optional.empty();
        }
    }

    static ContextRows.ContextView describe(NamedContexts.NamedContext namedContext, String current) {
        return new ContextRows.ContextView(
                namedContext.name(),
                namedContext.description(),
                namedContext.host().toString(),
                namedContext.name().equals(current),
                namedContext.host() instanceof HostAddress.Tcp tcp ? of(tcp) : Optional.empty());
    }
}
