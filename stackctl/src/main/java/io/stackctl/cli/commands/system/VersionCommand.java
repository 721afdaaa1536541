package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.state.DaemonStatus;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FormatOptions;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.template.Value;
import io.stackctl.wire.Build;
import io.stackctl.wire.ReaderFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl version}: shows the CLI's version, and the daemon's if it is reachable. */
@Command(
        description = "Show the version, commit and supported state formats of the CLI and the daemon",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl version",
            "  stackctl version --format '{{.Version}}'",
            "  stackctl version --format '{{.Daemon.Version}}'"
        })
public final class VersionCommand implements Callable<Integer> {
    private static final String DAEMON = "Daemon";

    /** New columns go at the end, to keep existing columns in place. */
    private static final Layout LAYOUT = Layout.of(
            "{{.Version}}\t{{.Java}}\t{{.Platform}}\t{{.Commit}}\t{{.Formats}}\t{{.Program}}",
            "{{.Version}}",
            "version: {{.Version}}",
            "Version",
            "VERSION",
            "Java",
            "JAVA",
            "Platform",
            "PLATFORM",
            "Commit",
            "COMMIT",
            "Formats",
            "FORMATS",
            "Program",
            "PROGRAM",
            DAEMON,
            "DAEMON");

    private final CommandContext context;

    @Mixin
    private final FormatOptions format = new FormatOptions();

    public VersionCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var output = format.output();
        var daemon = showsDaemonVersion(output) ? daemon() : Optional.<DaemonStatus>empty();
        context.print(new Listing(LAYOUT, output, false).print(rows(output, daemon)));
        return ExitCode.SUCCESS.number();
    }

    /** Whether the output includes the daemon's version. If it does not, the command avoids waiting for the daemon. */
    private static boolean showsDaemonVersion(Output output) {
        return !(output instanceof Output.Template(var text)) || text.contains(DAEMON) || text.contains("json");
    }

    /** Returns empty if the daemon is unreachable, so that the CLI's version is still printed. */
    private Optional<DaemonStatus> daemon() throws CommandException, InterruptedException {
        try (var client = context.connectForStatus()) {
            return Optional.of(client.status());
        } catch (ClusterException unreachable) {
            context.printNotice(String.valueOf(unreachable.getMessage()));
            return Optional.empty();
        }
    }

    /**
     * A table has one row per program. Other formats nest the daemon in a single object, with empty fields if it is
     * unreachable.
     */
    private static List<Value.Struct> rows(Output output, Optional<DaemonStatus> status) {
        var client = row(
                "stackctl",
                Build.CURRENT,
                ReaderFormat.NEWEST,
                Runtime.version().toString(),
                System.getProperty("os.name") + "/" + System.getProperty("os.arch"));
        var build = status.map(DaemonStatus::build).orElse(new Build("", ""));
        var daemon = row(
                "stackd",
                build,
                status.map(found -> found.reply().getReadsFormat()).orElse(0),
                "",
                "");
        if (output instanceof Output.Table) {
            return Stream.of(client, daemon)
                    .limit(status.isPresent() ? 2 : 1)
                    .map(Value.Struct::new)
                    .toList();
        }
        daemon.keySet().retainAll(List.of("Version", "Commit", "Formats"));
        client.put(DAEMON, new Value.Struct(daemon));
        return List.of(new Value.Struct(client));
    }

    /**
     * {@code format} is the highest Raft log format that the program reads (it reads all earlier formats too), or 0 if
     * unknown.
     */
    private static SequencedMap<String, Value> row(
            String program, Build build, int format, String java, String platform) {
        var fields = new LinkedHashMap<String, Value>();
        fields.put("Program", Value.of(program));
        fields.put("Version", Value.of(build.version()));
        fields.put("Commit", Value.of(build.shortCommit()));
        fields.put("Formats", Value.of(format == 0 ? "" : format == 1 ? "1" : "1-" + format));
        fields.put("Java", Value.of(java));
        fields.put("Platform", Value.of(platform));
        return fields;
    }
}
