package io.stackctl.cli.commands.context;

import io.stackctl.cli.client.CertificateClient;
import io.stackctl.cli.client.connection.ClientCertificate;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.ValidityOption;
import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Obtains a context's client certificate, either from an existing file or newly issued by a manager. */
public final class ContextCertificate {
    @Option(
            names = "--certificate-from",
            paramLabel = "ADDRESS",
            description =
                    "Request a client certificate from this manager, e.g. ssh://root@manager1; the private key is "
                            + "generated locally")
    private String issuerAddress = "";

    @Mixin
    private final ValidityOption validity = new ValidityOption();

    /** Rejects conflicting flags before any request is sent. */
    void check(CommandContext context, Optional<HostAddress> host) throws CommandException {
        boolean hasFile = !context.globals().certificate.isEmpty();
        if (hasFile && !issuerAddress.isEmpty()) {
            throw CommandException.error(
                    "conflicting options: cannot specify both --certificate and --certificate-from");
        }
        if ((hasFile || !issuerAddress.isEmpty())
                && host.map(address -> !(address instanceof HostAddress.Tcp)).orElse(false)) {
            throw CommandException.error(
                    "a client certificate applies only to tcp:// hosts, but the host is " + host.get());
        }
    }

    boolean hasIssuerAddress() {
        return !issuerAddress.isEmpty();
    }

    Duration lifetime() throws CommandException {
        return validity.duration();
    }

    /** Returns the certificate as PEM text; empty if none was requested. {@code name} is the context's name. */
    Optional<String> obtainPem(CommandContext context, String name)
            throws CommandException, ClusterException, InterruptedException {
        if (!context.globals().certificate.isEmpty()) {
            return Optional.of(readPem(context, context.globals().certificateFile()));
        }
        if (issuerAddress.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(requestCertificate(context, GlobalOptions.parseHost(issuerAddress), name, lifetime()));
    }

    private static String readPem(CommandContext context, Path file) throws CommandException, ClusterException {
        var certificate = ClientCertificate.read(file);
        certificate.checkNotExpired(
                file.toString(), Optional.empty(), context.clock().instant());
        try {
            return Files.readString(file);
        } catch (IOException failure) {
            throw CommandException.error("cannot read " + file + ": " + FileErrors.reason(failure));
        }
    }

    /**
     * Requests a certificate from the manager at the address. The certificate is named after the user and the context.
     */
    static String requestCertificate(CommandContext context, HostAddress manager, String name, Duration lifetime)
            throws ClusterException, InterruptedException {
        try (var client = context.connector().connect(manager)) {
            var issued = client.certificates().issue(request(context, name, lifetime));
            context.printNotice(summary(issued.client()));
            return issued.text();
        }
    }

    static CertificateClient.CertificateRequest request(CommandContext context, String name, Duration lifetime) {
        return new CertificateClient.CertificateRequest(name(context, name), lifetime);
    }

    private static String name(CommandContext context, String name) {
        var user = StackInput.author(context).replaceAll("[^a-zA-Z0-9_.-]", "");
        return user.isEmpty() ? name : user + "@" + name;
    }

    public static String summary(Trust.Client client) {
        return "client certificate " + client.name() + " (" + client.id() + ") is valid until " + client.expires()
                + ", with " + client.grant().text();
    }
}
