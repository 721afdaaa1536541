package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.commands.context.ContextCertificate;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.GrantOptions;
import io.stackctl.cli.framework.ValidityOption;
import io.stackctl.cluster.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl swarm client create}. */
@Command(
        description = "Create a client certificate for connecting to the swarm over tcp://",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm client create alice --role view -o alice.pem",
            "  stackctl swarm client create ci --role deploy --stack 'shop*'",
            "  stackctl --host ssh://root@manager1 swarm client create ci --valid 90d -o ci.pem",
            "  STACKCTL_HOST=tcp://manager1 STACKCTL_CERTIFICATE=ci.pem stackctl ls",
            "  stackctl swarm client create laptop --role admin --docker-certs ~/.docker",
            "  docker --tlsverify -H tcp://manager1:2376 service ls",
            "",
            "To use Docker's tools, open their port by starting the daemon with stackd --docker-listen 2376.",
            "The private key is generated locally and is never sent to the cluster.",
            "The file contains the certificate, its key and the swarm's root certificates. Anyone who has "
                    + "it has the client's role. The role admin equals root on every node.",
            "A new name needs --role. Without it, the certificate gets the role, stacks and --allow values of the valid certificates with its name.",
            "The certificate is valid until it expires, it is revoked (swarm client rm), or the root CA "
                    + "is rotated (swarm ca --rotate)."
        })
public final class CreateClientCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(paramLabel = "NAME", description = "Name of the certificate, such as its user or purpose")
    private String name = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description =
                    "File to write, readable only by you, or - for stdout (default: NAME.pem in the current directory)")
    private String output = "";

    @Option(
            names = "--docker-certs",
            paramLabel = "DIR",
            description = "Write ca.pem, cert.pem and key.pem to this directory, for use with Docker's tools")
    private String dockerDirectory = "";

    @Mixin
    private final ValidityOption validity = new ValidityOption();

    @Mixin
    private final GrantOptions access = new GrantOptions();

    public CreateClientCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var lifetime = validity.duration();
        var stated = access.stated();
        if (!dockerDirectory.isEmpty()) {
            if (stated.isPresent()) {
                requireAdmin(stated.get());
            }
            return writeForDocker(Path.of(dockerDirectory), lifetime);
        }
        if (output.equals("-")) {
            if (context.terminal().outIsTerminal()) {
                throw CommandException.error(
                        "refusing to print a private key to a terminal: specify a file with -o, or redirect the output");
            }
            try (var client = context.connect()) {
                var issued = client.certificates().issue(name, lifetime, grant(client));
                context.print(issued.text());
                context.printNotice(ContextCertificate.summary(issued.client()));
            }
            return ExitCode.SUCCESS.number();
        }
        var file = output.isEmpty() ? name + ".pem" : output;
        try (var newFile = AtomicNewFile.create(Path.of(file));
                var client = context.connect()) {
            var issued = client.certificates().issue(name, lifetime, grant(client));
            newFile.output().write(issued.text().getBytes(StandardCharsets.UTF_8));
            newFile.commit();
            context.printNotice(ContextCertificate.summary(issued.client()));
        } catch (FileAlreadyExistsException exists) {
            throw CommandException.error(file + " already exists: choose another file with -o");
        } catch (IOException failure) {
            throw CommandException.error("cannot write " + file + ": " + FileErrors.reason(failure));
        }
        context.printLine(file);
        return ExitCode.SUCCESS.number();
    }

    private Grant grant(ClusterClient client) throws Exception {
        return access.isGiven()
                ? access.grant()
                : GrantOptions.inherited(
                        name,
                        client.certificates().list().stream()
                                .filter(valid -> valid.name().equals(name))
                                .toList());
    }

    private static void requireAdmin(Grant grant) throws CommandException {
        if (!grant.isAdmin()) {
            throw CommandException.error(
                    "--docker-certs needs the admin role, because Docker's tools can reach the engine");
        }
    }

    /** Opens all three files before sending the request, so that no certificate is issued that cannot be saved. */
    private int writeForDocker(Path directory, Duration lifetime) throws Exception {
        if (!output.isEmpty()) {
            throw CommandException.error("conflicting options: cannot specify both --output and --docker-certs");
        }
        try {
            Files.createDirectories(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            try (var ca = AtomicNewFile.create(directory.resolve("ca.pem"));
                    var certificate = AtomicNewFile.create(directory.resolve("cert.pem"));
                    var key = AtomicNewFile.create(directory.resolve("key.pem"));
                    var client = context.connect()) {
                var grant = grant(client);
                requireAdmin(grant);
                var issued = client.certificates().issue(name, lifetime, grant);
                var files = issued.dockerFiles();
                write(ca, files.roots());
                write(certificate, files.certificate());
                write(key, files.key());
                context.printNotice(ContextCertificate.summary(issued.client()));
            }
        } catch (FileAlreadyExistsException exists) {
            throw CommandException.error(exists.getFile() + " already exists: choose another directory");
        } catch (IOException failure) {
            throw CommandException.error("cannot write to " + directory + ": " + FileErrors.reason(failure));
        }
        context.printLine(directory.toString());
        return ExitCode.SUCCESS.number();
    }

    private static void write(AtomicNewFile file, String text) throws IOException {
        file.output().write(text.getBytes(StandardCharsets.US_ASCII));
        file.commit();
    }
}
