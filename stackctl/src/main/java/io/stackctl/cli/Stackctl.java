package io.stackctl.cli;

import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.Help;
import io.stackctl.cli.framework.Interruption;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.TemplateOutput;
import io.stackctl.cli.translation.ComposeLine;
import io.stackctl.plan.Hazard;
import io.stackctl.wire.Build;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The root command and the entry point of the CLI. */
@Command(
        name = "stackctl",
        description = "Deploys compose stacks to a cluster of Docker Engines.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl cluster create prod root@a root@b root@c",
            "  stackctl deploy -c docker-compose.yml demo",
            "  stackctl ps demo",
            "",
            "Run 'stackctl COMMAND --help' for more information on a command."
        })
public final class Stackctl implements Callable<Integer> {
    private static final String SHORT_VERSION = "-v";
    private static final String LONG_VERSION = "--version";
    static final List<String> VERSION_FLAGS = List.of(SHORT_VERSION, LONG_VERSION);

    /**
     * The environment variable with extra JVM options for the launcher. Some options take effect only during an orderly
     * JVM shutdown, so the JVM is not halted if it is set.
     */
    private static final String JAVA_OPTIONS = "STACKCTL_JAVA_OPTIONS";

    private final CommandContext context;

    @Option(
            names = {SHORT_VERSION, LONG_VERSION},
            description = "Print the version")
    private boolean version;

    Stackctl(CommandContext context) {
        this.context = context;
    }

    public static void main(String[] arguments) throws IOException {
        Interruption.install();
        var context = CommandContext.ofProcess();
        Thread.currentThread().setUncaughtExceptionHandler((_, bug) -> {
            var trace = new StringWriter();
            bug.printStackTrace(new PrintWriter(trace));
            context.withArguments(List.of(arguments))
                    .printNotice(trace.toString().stripTrailing());
        });
        var training = System.getProperty(TrainingRun.PROPERTY);
        int code = training == null ? run(context, arguments) : TrainingRun.run(context, Path.of(training));
        context.terminal().flush();
        Interruption.finish();
        if (training == null && !System.getenv().containsKey(JAVA_OPTIONS)) {
            halt(code);
        }
        System.exit(code);
    }

    /**
     * Halts the JVM, because everything is closed and an orderly shutdown is slow. Returns instead if a signal has
     * already started a shutdown, so that the commands' shutdown hooks can finish.
     */
    private static void halt(int code) {
        var probe = new Thread();
        try {
            Runtime.getRuntime().addShutdownHook(probe);
        } catch (IllegalStateException shuttingDown) {
            return;
        }
        Runtime.getRuntime().halt(code);
    }

    /** Runs one command line, reports any failure, and returns the exit code. */
    public static int run(CommandContext context, String... arguments) {
        return run(context, new ArrayList<>(), arguments);
    }

    /** Adds to {@code refused} the hazards for which the command was refused. */
    static int run(CommandContext original, List<Hazard> refused, String... arguments) {
        var context =
                TemplateOutput.withRelaxedEscaping(original.withArguments(List.of(arguments)), List.of(arguments));
        context.globals().onCommandLine(() -> TypedCommand.parse(context, arguments));
        var indexFile = System.getProperty(FastParser.PROPERTY);
        try {
            var command = indexFile == null
                    ? Optional.<Callable<?>>empty()
                    : FastParser.command(context, Path.of(indexFile), arguments);
            if (command.isPresent()) {
                return (Integer) command.get().call();
            }
        } catch (NoProjectException _) {
            return runWithPicocli(context, refused, /* mayHaveProject= */ false, arguments);
        } catch (Exception failure) {
            return report(context, failure, refused);
        }
        return runWithPicocli(context, refused, /* mayHaveProject= */ true, arguments);
    }

    private static int runWithPicocli(
            CommandContext context, List<Hazard> refused, boolean mayHaveProject, String... arguments) {
        var line = createParser(context, arguments);
        line.setParameterExceptionHandler((error, _) -> {
            context.printNotice(UsageErrors.text(error, composeAdvice(context, arguments)));
            return ExitCode.ERROR.number();
        });
        line.setExecutionExceptionHandler((failure, _, _) -> report(context, failure, refused));
        line.setExecutionStrategy(parsed -> execute(context, parsed, mayHaveProject));
        line.setOut(writer(context.terminal().out()));
        // picocli prints the stack trace of a bug, whose message can quote an argument.
        var trace = new StringWriter();
        line.setErr(new PrintWriter(trace));
        int code = line.execute(arguments);
        if (!trace.getBuffer().isEmpty()) {
            context.printColoredNotice(trace.toString().stripTrailing());
        }
        return code;
    }

    private static Optional<String> composeAdvice(CommandContext context, String... arguments) {
        return ComposeLine.advice(context, List.of(arguments), path -> {
            CommandLine command = path.isEmpty()
                    ? CommandTree.root(context)
                    : CommandTree.build(context, path.toArray(String[]::new));
            for (String name : path) {
                command = command.getSubcommands().getOrDefault(name, command);
            }
            return command.getCommandSpec();
        });
    }

    /** Runs the command, or prints its help if {@code --help} appears before or after its name. */
    private static int execute(CommandContext context, ParseResult parsed, boolean mayHaveProject) {
        var path = parsed.asCommandLineList();
        reportOptions(context, parsed);
        if (path.stream().noneMatch(CommandLine::isUsageHelpRequested)) {
            var last = path.getLast();
            try {
                if (last.getCommand() instanceof ProjectCommand command
                        && last.getParseResult().matchedPositionals().isEmpty()
                        && !(mayHaveProject && command.defaultToProjectStack())) {
                    throw new CommandLine.MissingParameterException(
                            last, last.getCommandSpec().positionalParameters().getFirst(), "no project");
                }
            } catch (CommandException failure) {
                return report(context, failure);
            }
            return new CommandLine.RunLast().execute(parsed);
        }
        Help.print(context, path.getLast());
        return ExitCode.SUCCESS.number();
    }

    private static int report(CommandContext context, Exception failure, List<Hazard> refused) {
        if (failure instanceof CommandException command) {
            refused.addAll(command.hazards());
        }
        return report(context, failure);
    }

    /** Passes the matched options to the global options, as {@link FastParser} does. */
    static void reportOptions(CommandContext context, ParseResult parsed) {
        for (var level = parsed; level != null; level = level.subcommand()) {
            for (var option : level.matchedOptions()) {
                option.typedValues()
                        .forEach(value -> context.globals().onOption(List.of(option.names()), String.valueOf(value)));
            }
        }
    }

    /** Prints the failure and returns the exit code. */
    private static int report(CommandContext context, Exception failure) {
        Interruption.holdIfInterrupted();
        var report = ErrorReport.of(failure);
        if (failure instanceof CommandException command && command.colored()) {
            context.printColoredNotice(report.text());
        } else {
            context.printNotice(report.text());
        }
        if (failure instanceof ClusterException) {
            context.ciWorkflowCommands()
                    .ifPresent(commands -> commands.annotate("error", Optional.empty(), "stackctl", report.text()));
        }
        return report.code().number();
    }

    /**
     * Creates the parser. Arguments are taken literally: {@code @name} is not an argument file, and the argument after
     * an option that takes a value is always that value, even in {@code --args "-d /data"}.
     */
    static CommandLine createParser(CommandContext context, String... arguments) {
        var line = CommandTree.build(context, arguments);
        Converters.registerWith(line);
        line.setOverwrittenOptionsAllowed(true);
        line.setPosixClusteredShortOptionsAllowed(true);
        line.setExpandAtFiles(false);
        line.setAllowOptionsAsOptionParameters(true);
        return line;
    }

    /** Returns the output of {@code --version}. */
    static String version() {
        return "stackctl version " + Build.CURRENT.version() + "\n";
    }

    private static PrintWriter writer(PrintStream stream) {
        return new PrintWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8), true);
    }

    @Override
    public Integer call() {
        if (version) {
            context.print(version());
        } else {
            Help.print(context, CommandTree.build(context));
        }
        return ExitCode.SUCCESS.number();
    }
}
