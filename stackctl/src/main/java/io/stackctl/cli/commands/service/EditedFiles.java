package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.Requests;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.FileSelection;
import io.stackctl.cli.compose.ServiceInFile;
import io.stackctl.cli.compose.StackInput;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.CommandHint;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.plan.PlanStep;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.project.SourceLabel;
import io.stackctl.template.TerminalText;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells the user of {@code restart} about edited files, because new tasks get the deployed ones, unlike in Compose. */
final class EditedFiles {
    private EditedFiles() {}

    /** Returns a line for each stack whose restarted services may not have the files of this directory. */
    static List<String> notices(CommandContext context, ClusterClient client, List<ServiceState> restarted)
            throws InterruptedException {
        var byStack = new TreeMap<String, List<ServiceState>>();
        for (ServiceState service : restarted) {
            ContainerSpec container = service.spec().container();
            if (ServiceInFile.isOfProject(service)
                    && !(container.configs().isEmpty() && container.secrets().isEmpty())) {
                service.stackName()
                        .ifPresent(stack -> byStack.computeIfAbsent(stack, _ -> new ArrayList<>())
                                .add(service));
            }
        }
        var notices = new ArrayList<String>();
        for (var entry : byStack.entrySet()) {
            Optional<List<String>> edited = find(context, client, entry.getKey(), entry.getValue());
            if (edited.isEmpty()) {
                notices.add("Note: a restart uses the files of " + entry.getKey()
                        + " as they were deployed; to apply an edit, go to the project's directory and run: "
                        + deployCommand(context, entry.getKey(), entry.getValue()));
            } else if (!edited.get().isEmpty()) {
                notices.add(TerminalText.singleLine(
                        "WARNING: the tasks keep the deployed version of " + String.join(", ", edited.get())
                                + ", which differs from this directory's; to apply the edit, run: "
                                + deployCommand(context, entry.getKey(), entry.getValue())));
            }
        }
        return notices;
    }

    /** A user who has restarted some services must not be led to deploy the pending changes of the others. */
    private static String deployCommand(CommandContext context, String stack, List<ServiceState> services) {
        List<String> named = context.typedCommand().operands();
        CommandHint deploy = CommandHint.of("deploy");
        if (!named.isEmpty() && !named.contains(stack)) {
            for (ServiceState service : services) {
                deploy = deploy.withOption("--service", service.shortName());
            }
            deploy = deploy.withFlag("--no-deps");
        }
        return context.onSameCluster(deploy.withOperands(List.of(stack)).text());
    }

    /** Empty if the files cannot be compared, which must not keep a service from restarting. */
    private static Optional<List<String>> find(
            CommandContext context, ClusterClient client, String stack, List<ServiceState> services)
            throws InterruptedException {
        if (!ServiceInFile.filesApplyTo(context, new FileSelection(), services.getFirst())) {
            return Optional.empty();
        }
        List<String> names = services.stream().map(ServiceState::shortName).toList();
        StackInput input = StackInput.ofProjectServices(new FileSelection(), names, false);
        input.keepImageTags();
        try {
            Requests.Deploy request = input.prepare(
                            silent(context), stack, true, "", new Requests.DeploySettings("", Optional.empty(), 0))
                    .request();
            return Optional.of(client.plan(request).plan().steps().stream()
                    .flatMap(step -> step instanceof PlanStep.NewVersion changed
                            ? Stream.of(name(changed, request))
                            : Stream.empty())
                    .toList());
        } catch (CommandException | ClusterException _) {
            return Optional.empty();
        }
    }

    private static String name(PlanStep.NewVersion changed, Requests.Deploy request) {
        return request.stack().configs().stream()
                .filter(config -> config.name().equals(changed.subject().name()))
                .flatMap(config -> SourceLabel.of(config.labels()).stream())
                .map(SourceLabel::path)
                .findFirst()
                .orElse(changed.subject().toString());
    }

    /** The warnings about the compose files belong to a deploy. */
    private static CommandContext silent(CommandContext context) {
        var discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var terminal = new Terminal(discarded, discarded, InputStream.nullInputStream(), false, false, false);
        return new CommandContext(
                terminal,
                context.environment(),
                context.clock(),
                context.connector(),
                context.globals(),
                context.arguments());
    }
}
