package io.stackctl.cli.commands.migration;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.commands.stack.PlanPrinter;
import io.stackctl.cli.commands.stack.SocketNotes;
import io.stackctl.cli.framework.AtomicNewFile;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.registry.RegistryCredentials;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.convert.StackExport;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stackctl import}. */
@Command(
        description = "Migrate stacks from a Docker swarm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl import --from-swarm unix:///var/run/docker.sock",
            "  stackctl import --from-swarm unix:///var/run/docker.sock --deploy shop",
            "  stackctl import --from-swarm old-production --back shop",
            "",
            "Writes a compose file for each stack and shows what a deploy would do. Without --deploy, "
                    + "neither cluster is changed.",
            "With --deploy, stacks are migrated one at a time, with their secrets and configs. The old "
                    + "stack is stopped as late as",
            "possible and restarted if the new stack fails. It remains in the old swarm, stopped, until "
                    + "you remove it there."
        })
public final class ImportCommand implements Callable<Integer> {
    private final CommandContext context;

    @Parameters(arity = "0..*", paramLabel = "STACK", description = "Stacks to import (default: all)")
    private List<String> stackNames = new ArrayList<>();

    @Option(
            names = "--from-swarm",
            required = true,
            paramLabel = "ADDRESS|CONTEXT",
            description = "Manager of the old swarm, as a value for docker's --host or --context")
    private String swarm = "";

    @Option(
            names = {"-o", "--output"},
            paramLabel = "DIR",
            description = "Directory in which to write STACK.yml for each stack (default: current directory)")
    private String directory = ".";

    @Option(names = "--deploy", description = "Deploy the stacks in this cluster and stop them in the old swarm")
    private boolean deploy;

    @Option(names = "--back", description = "Remove the stacks from this cluster and restart them in the old swarm")
    private boolean rollBackRequested;

    @Option(
            names = "--helper-image",
            paramLabel = "IMAGE",
            description = "Image for the task that reads secrets in the old swarm; must contain cat (default: the "
                    + "stack's images, then busybox)")
    private String helperImage = "";

    @Option(names = "--with-registry-auth", description = "Send registry authentication details to the nodes")
    private boolean registryAuth;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public ImportCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (deploy && rollBackRequested) {
            throw CommandException.error("conflicting options: cannot specify both --deploy and --back");
        }
        if (wait.detach) {
            throw CommandException.error(
                    "--detach is not supported: import must wait for the new stack to run before it can finish");
        }
        try (var client = context.connect()) {
            var old = OldSwarm.read(new DockerCli(swarm, context.environment()));
            if (old.cluster().equals(client.status().reply().getClusterId())) {
                throw CommandException.error(
                        swarm + " is this cluster's own Docker API socket: specify the Docker Engine's socket, such as "
                                + "unix:///var/run/docker.sock");
            }
            var code = ExitCode.SUCCESS;
            for (var stack : stacks(old)) {
                var stackCode = rollBackRequested ? rollBack(client, old, stack) : importStack(client, old, stack);
                if (stackCode != ExitCode.SUCCESS && (deploy || rollBackRequested)) {
                    return stackCode.number();
                }
                code = stackCode == ExitCode.SUCCESS ? code : stackCode;
            }
            if (!old.standaloneServices().isEmpty() && stackNames.isEmpty()) {
                context.printNotice(
                        "standalone services are not imported: " + String.join(", ", old.standaloneServices())
                                + ". Add them to a compose file, or create them with: stackctl service create");
            }
            return code.number();
        }
    }

    private List<String> stacks(OldSwarm old) throws CommandException {
        for (var name : stackNames) {
            if (!old.stacks().contains(name)) {
                throw CommandException.error("the old swarm has no stack " + name + "; available stacks: "
                        + (old.stacks().isEmpty() ? "none" : String.join(", ", old.stacks())));
            }
        }
        return stackNames.isEmpty() ? old.stacks() : stackNames;
    }

    /**
     * Imports one stack. A failure is printed and returned as an exit code, so that the other stacks can still be
     * previewed.
     */
    private ExitCode importStack(ClusterClient client, OldSwarm old, String stack)
            throws ClusterException, InterruptedException {
        try {
            if (new OldServices(old, stack).isAnyMigrated()) {
                context.printNotice(
                        stack + ": already migrated; remove its stopped copy from the old swarm with: docker stack rm "
                                + stack);
                return ExitCode.SUCCESS;
            }
            var imported = StackReader.read(old, stack, ExistingObjects.in(client));
            write(imported.spec());
            imported.notes().forEach(context::printNotice);
            if (!deploy) {
                context.print(PlanPrinter.text(
                        client.plan(StackRequest.preview(context, imported)),
                        SocketNotes.of(imported.spec().services()),
                        context.isPersonPresent()));
                return ExitCode.SUCCESS;
            }
            if (client.stacks().stream()
                    .anyMatch(existing -> existing.stack().name().equals(stack))) {
                throw CommandException.error("stack " + stack
                        + " already exists in this cluster and would be replaced: remove it first (stackctl rm " + stack
                        + "), or list only the stacks to import");
            }
            var specs = imported.spec().services();
            return new StackMigration(context, client, old, stack, wait)
                    .run(imported, registryCredentials(specs), helperImages(specs));
        } catch (CommandException refused) {
            context.printNotice(String.valueOf(refused.getMessage()));
            return refused.code();
        } catch (ClusterException refused) {
            if (deploy || refused.reason() != ClusterException.Reason.REFUSED) {
                throw refused;
            }
            context.printNotice("stack " + stack + ": " + refused.getMessage());
            return ExitCode.ERROR;
        }
    }

    private ExitCode rollBack(ClusterClient client, OldSwarm old, String stack)
            throws CommandException, ClusterException, InterruptedException {
        if (!new StackMigration(context, client, old, stack, wait).rollBack()) {
            context.printNotice(stack
                    + ": not migrated, so the stack of that name in this cluster is kept; to remove it, run: stackctl rm "
                    + stack);
            return stackNames.isEmpty() ? ExitCode.SUCCESS : ExitCode.ERROR;
        }
        context.printLine(stack + " is running in the old swarm again");
        return ExitCode.SUCCESS;
    }

    private SortedMap<String, String> registryCredentials(List<ServiceSpec> specs)
            throws CommandException, InterruptedException {
        return registryAuth
                ? RegistryCredentials.of(
                        context,
                        specs.stream().map(spec -> spec.container().image()).toList())
                : new TreeMap<>();
    }

    /**
     * Returns the candidate helper images. Images of services with secrets come first, because they already run where
     * the secrets are.
     */
    private List<String> helperImages(List<ServiceSpec> specs) {
        return helperImage.isEmpty()
                ? Stream.concat(
                                specs.stream()
                                        .filter(spec ->
                                                !spec.container().secrets().isEmpty())
                                        .map(spec -> spec.container().image()),
                                Stream.of("busybox"))
                        .distinct()
                        .toList()
                : List.of(helperImage);
    }

    /** Writes the stack's compose file. An existing file is never overwritten. */
    private void write(StackSpec stack) throws CommandException {
        var exported = StackExport.of(stack);
        var text = exported.file().getBytes(StandardCharsets.UTF_8);
        var file = Path.of(directory).resolve(stack.name() + ".yml");
        try {
            if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), text)) {
                return;
            }
            Files.createDirectories(file.toAbsolutePath().getParent());
            try (var newFile = AtomicNewFile.create(file)) {
                newFile.output().write(text);
                newFile.commit();
            }
            exported.warnings().forEach(context::printNotice);
            context.printNotice(stack.name() + ": written to " + file.normalize());
        } catch (FileAlreadyExistsException exists) {
            throw CommandException.error(file.normalize()
                    + " already exists with different content: choose another directory with --output");
        } catch (IOException failure) {
            throw CommandException.error("cannot write " + file + ": " + FileErrors.reason(failure));
        }
    }
}
