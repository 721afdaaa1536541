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
import io.stackctl.cli.framework.GrantOptions;
import io.stackctl.cli.framework.ValidityOption;
import io.stackctl.cluster.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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

    @Mixin
    private final GrantOptions access = new GrantOptions();

    /** Rejects conflicting flags before any request is sent. */
    void check(CommandContext context, Optional<HostAddress> host) throws CommandException {
        boolean hasFile = !context.globals().certificate.isEmpty();
        if (hasFile && !issuerAddress.isEmpty()) {
            throw CommandException.error(
                    "conflicting options: cannot specify both --certificate and --certificate-from");
        }
        if (access.stated().isPresent() && issuerAddress.isEmpty()) {
            throw CommandException.error("--role, --stack and --allow apply only with --certificate-from");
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

    /** Returns the certificate as PEM text; empty if none was requested. {@code name} is the context's name, and {@code replaced} the file of the certificate that it has. */
    Optional<String> obtainPem(CommandContext context, String name, Optional<Path> replaced)
            throws CommandException, ClusterException, InterruptedException {
        if (!context.globals().certificate.isEmpty()) {
            return Optional.of(readPem(context, context.globals().certificateFile()));
        }
        if (issuerAddress.isEmpty()) {
            return Optional.empty();
        }
        var issuer = GlobalOptions.parseHost(issuerAddress);
        var lifetime = lifetime();
        try (var client = context.connector().connect(issuer)) {
            String holder = name(context, name);
            var grant = access.isGiven()
                    ? access.grant()
                    : GrantOptions.inherited(
                            holder, renewed(client.certificates().list(), holder, replaced));
            var issued = client.certificates().issue(holder, lifetime, grant);
            context.printNotice(summary(issued.client()));
            return Optional.of(issued.text());
        }
    }

    /** A context's certificate can have any name, so only a context without a readable one goes by the name. */
    private static List<Trust.Client> renewed(List<Trust.Client> valid, String name, Optional<Path> replaced) {
        Optional<String> id = replaced.flatMap(ContextCertificate::readId);
        return valid.stream()
                .filter(client -> id.map(client.id().value()::equals)
                        .orElseGet(() -> client.name().equals(name)))
                .toList();
    }

    private static Optional<String> readId(Path file) {
        try {
            return Optional.of(ClientCertificate.read(file).id());
        } catch (ClusterException _) {
            return Optional.empty();
        }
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
     * Renews the certificate that the address carries. Only an admin's can do that, so the new one is an admin's too.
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
