package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.SwarmClient;
import io.stackctl.cli.client.TokenLogin;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.commands.context.ContextRenewal;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl swarm ca}: prints or rotates the swarm's root certificate. */
@Command(
        description = "Display and rotate the root CA",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm ca",
            "  stackctl swarm ca --rotate",
            "  stackctl swarm ca --rotate --ca-cert root.pem --ca-key root.key",
            "  stackctl swarm ca --rotate --ca-cert root.pem --external-ca protocol=cfssl,url=https://ca.example.com/sign",
            "",
            "The old root CA cross-signs the new one until every node has a certificate from the new CA. "
                    + "The rotation waits for a node that is down until it returns or is removed.",
            "The join tokens change when the rotation completes. Interrupting the command does not stop "
                    + "the rotation."
        })
public final class RootCertificateCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(
            names = "--rotate",
            description = "Rotate the swarm CA: if no certificate or key are provided, new ones will be generated")
    private boolean rotate;

    @Option(
            names = "--ca-cert",
            paramLabel = "FILE",
            description = "New root CA certificate, in PEM format (requires --rotate)")
    private String caCertFile = "";

    @Option(
            names = "--ca-key",
            paramLabel = "FILE",
            description = "Private key of the new root CA, in PEM (PKCS #8) format (requires --rotate)")
    private String caKeyFile = "";

    @Option(
            names = "--cert-expiry",
            paramLabel = "DURATION",
            description = "Validity period for node certificates, e.g. 720h (requires --rotate)")
    private Optional<Duration> certificateLifetime = Optional.empty();

    @Mixin
    private final ExternalAuthorityOption externalCa = new ExternalAuthorityOption();

    @Option(
            names = {"-d", "--detach"},
            description = "Exit immediately instead of waiting for the root rotation to converge")
    private boolean detach;

    @Option(
            names = {"-q", "--quiet"},
            description = "Suppress progress output")
    private boolean quiet;

    @Option(names = "--digest", description = "Print the digest of the root CA certificate, for swarm trust login")
    private boolean digest;

    public RootCertificateCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        check();
        if (!rotate) {
            try (var client = context.connect()) {
                context.print(format(client.swarm().cluster().root()));
                return ExitCode.SUCCESS.number();
            }
        }
        if (!quiet) {
            context.printNotice(
                    "Existing client certificates and values of STACKCTL_CA_DIGEST stop working when the rotation completes.");
        }
        var started = rotate();
        if (!detach) {
            // Reconnect with the context's renewed certificate, because the rotation invalidates the old one and
            // closes its connections.
            try (var client = context.connect()) {
                var root = new RotationWait(context, client, quiet).run(started.root());
                if (context.host() instanceof HostAddress.Tcp
                        && started.certificate().isEmpty()) {
                    context.printNotice(
                            "The rotation is complete, so the client certificate that this command used is no longer "
                                    + "valid. Create a new one on a manager with: stackctl swarm client create; for a context, run: "
                                    + "stackctl context update NAME --certificate-from ssh://root@MANAGER --role admin");
                }
                context.print(format(root));
            }
        }
        return ExitCode.SUCCESS.number();
    }

    private String format(String certificate) {
        return digest ? TokenLogin.digest(certificate) + "\n" : certificate;
    }

    private SwarmClient.RotationStarted rotate() throws Exception {
        var renewal = new ContextRenewal(context);
        var pending = renewal.prepareForRotation();
        try (var client = context.connect()) {
            var started = client.swarm()
                    .rotateRoot(
                            new SwarmClient.NextRoot(
                                    ExternalAuthorityOption.readFile(caCertFile, "root certificate"),
                                    ExternalAuthorityOption.readFile(caKeyFile, "root key"),
                                    externalCa.authorities(),
                                    certificateLifetime),
                            pending.map(ContextRenewal.PendingRenewal::request));
            if (pending.isPresent()) {
                renewal.completeAfterRotation(
                        pending.get(), started.certificate().orElseThrow());
            }
            return started;
        }
    }

    /** Uses Docker's rules and messages. */
    private void check() throws CommandException {
        if (!rotate) {
            requireRotate("ca-cert", !caCertFile.isEmpty());
            requireRotate("ca-key", !caKeyFile.isEmpty());
            requireRotate("cert-expiry", certificateLifetime.isPresent());
            requireRotate("external-ca", externalCa.isSpecified());
            return;
        }
        if (externalCa.isSpecified() && caCertFile.isEmpty()) {
            throw CommandException.error(
                    "rotating to an external CA requires the `--ca-cert` flag to specify the external"
                            + " CA's cert - to add an external CA with the current root CA certificate, use the `update` command"
                            + " instead");
        }
        if (!caCertFile.isEmpty() && caKeyFile.isEmpty() && !externalCa.isSpecified()) {
            throw CommandException.error("the --ca-cert flag requires that a --ca-key flag and/or --external-ca flag be"
                    + " provided as well");
        }
        if (caCertFile.isEmpty() && !caKeyFile.isEmpty()) {
            throw CommandException.error("--ca-key requires --ca-cert");
        }
    }

    private static void requireRotate(String flag, boolean specified) throws CommandException {
        if (specified) {
            throw CommandException.error("`--" + flag + "` flag requires the `--rotate` flag to update the CA");
        }
    }
}
