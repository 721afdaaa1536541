package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.state.DaemonStatus;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FormatOptions;
import io.stackctl.cli.listing.Shapes;
import io.stackctl.cli.output.Output;
import io.stackctl.cli.output.Yaml;
import io.stackctl.template.GoTemplate;
import io.stackctl.template.Json;
import io.stackctl.template.Value;
import io.stackctl.wire.Build;
import java.util.LinkedHashMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stackctl info}. */
@Command(
        description = "Display information about the daemon, Docker Engine and the swarm",
        footerHeading = "%nExamples:%n",
        footer = {"  stackctl info", "  stackctl info --format '{{.Swarm.LocalNodeState}}'"})
public final class InfoCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    @Option(names = "-f", paramLabel = "FORMAT", description = "Shorthand for --format")
    private String shortFormat = "";

    public InfoCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        format.format = format.format.isEmpty() ? shortFormat : format.format;
        Output output = format.output();
        try (var client = context.connectForStatus()) {
            context.print(print(client.status(), output));
        }
        return ExitCode.SUCCESS.number();
    }

    private String print(DaemonStatus status, Output output) throws CommandException {
        return switch (output) {
            case Output.Table _, Output.Raw _ -> text(status);
            case Output.Template(var text) -> GoTemplate.parse(text).apply(value(status)) + "\n";
            case Output.JsonLines _ -> Json.compact(value(status)) + "\n";
            case Output.Json _ -> Json.indented(value(status)) + "\n";
            case Output.Yaml _ -> Yaml.write(value(status));
        };
    }

    private String text(DaemonStatus status) throws CommandException {
        var reply = status.reply();
        var text = new StringBuilder();
        text.append("Client:\n Version: ").append(Build.CURRENT.version()).append('\n');
        text.append("Daemon:\n Version: ").append(reply.getVersion()).append('\n');
        text.append(" Host: ").append(context.host()).append('\n');
        text.append(" Process: ").append(reply.getProcessId()).append('\n');
        text.append(" Name: ").append(reply.getHostname()).append('\n');
        text.append(" Data Directory: ").append(reply.getDataDirectory()).append('\n');
        text.append("Engine:\n Address: ").append(reply.getEngineSocket()).append('\n');
        text.append(
                reply.getEngineProblem().isEmpty()
                        ? " Version: " + reply.getEngineVersion() + "\n"
                        : " Problem: " + reply.getEngineProblem() + "\n");
        return text.append(SwarmSection.text(status)).toString();
    }

    private static Value value(DaemonStatus status) {
        var reply = status.reply();
        var engine = new LinkedHashMap<String, Value>();
        engine.put("Address", Value.of(reply.getEngineSocket()));
        engine.put("Version", Value.of(reply.getEngineVersion()));
        engine.put("Problem", Value.of(reply.getEngineProblem()));
        var fields = new LinkedHashMap<String, Value>();
        fields.put("Name", Value.of(reply.getHostname()));
        fields.put("ServerVersion", Value.of(reply.getVersion()));
        fields.put("ClientVersion", Value.of(Build.CURRENT.version()));
        fields.put("ProcessID", Value.of(reply.getProcessId()));
        fields.put("DataDirectory", Value.of(reply.getDataDirectory()));
        fields.put("Revision", Value.of(reply.getRevision()));
        fields.put("Engine", new Value.Struct(engine));
        fields.put("Swarm", SwarmSection.value(status));
        return Shapes.INFO.of(new Value.Struct(fields));
    }
}
