package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.TokenLogin;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cluster.TrustRule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl swarm trust login}. */
@Command(
        description = "Exchange a CI job's OIDC token for a short-lived client certificate",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl -H tcp://manager1 --certificate job.pem swarm trust login --ca-digest sha256:DIGEST",
            "",
            "The certificate is written to the file that --certificate or $STACKCTL_CERTIFICATE names, where later commands read it.",
            "The token comes from $STACKCTL_ID_TOKEN, or else from GitHub Actions. Each token is accepted once."
        })
public final class TokenLoginCommand implements Callable<Integer> {
    private static final String DIGEST_VARIABLE = "STACKCTL_CA_DIGEST";

    private final CommandContext context;

    @Option(
            names = "--ca-digest",
            paramLabel = "DIGEST",
            description =
                    "Digest of the swarm's root certificate, from swarm ca --digest (default: $STACKCTL_CA_DIGEST)")
    private String digest = "";

    @Option(
            names = "--rule",
            paramLabel = "RULE",
            description = "Trust rule to use (default: the matching rule with the highest role)")
    private String rule = "";

    public TokenLoginCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var expected = (digest.isEmpty() ? context.environment().getOrDefault(DIGEST_VARIABLE, "") : digest).strip();
        if (!expected.matches("sha256:[0-9a-f]{64}")) {
            throw CommandException.error(
                    "--ca-digest or $" + DIGEST_VARIABLE
                            + " must be sha256: followed by 64 hex digits; an admin can print it with: stackctl swarm ca --digest");
        }
        if (!(context.host() instanceof HostAddress.Tcp host)) {
            throw CommandException.error("specify a manager with --host tcp://HOST or $STACKCTL_HOST");
        }
        if (host.certificatePem().isPresent()) {
            throw CommandException.error(
                    "$STACKCTL_CERTIFICATE already contains a certificate; to log in, set it to the path of a new file");
        }
        var file = host.certificate()
                .orElseThrow(() -> CommandException.error(
                        "specify the file to write with --certificate or $STACKCTL_CERTIFICATE"));
        // The file is opened first, so that a token is not spent on a certificate that cannot be saved.
        try (var newFile = AtomicNewFile.create(file)) {
            var issued = TokenLogin.exchange(
                    context.hosts().stream().map(HostAddress.Tcp.class::cast).toList(),
                    expected,
                    JobTokens.obtain(context.environment(), TrustRule.audience(expected)),
                    rule);
            newFile.output().write(issued.text().getBytes(StandardCharsets.UTF_8));
            newFile.commit();
            var client = issued.client();
            context.printNotice("Logged in as " + client.name() + " with the role "
                    + client.grant().role().text() + ", until " + client.expires());
        } catch (FileAlreadyExistsException exists) {
            throw CommandException.error(
                    file + " already exists: remove it, or choose another file with --certificate");
        } catch (IOException failure) {
            throw CommandException.error("cannot write " + file + ": " + FileErrors.reason(failure));
        }
        return ExitCode.SUCCESS.number();
    }
}
