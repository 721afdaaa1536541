package io.stackctl.cli;

import io.stackctl.cli.commands.backup.RepositorySettingsCheck;
import io.stackctl.cli.commands.service.UpdateServiceCommand;
import io.stackctl.cli.flags.Flag;
import io.stackctl.cli.flags.FlagException;
import io.stackctl.cli.flags.ServiceFlags;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.ProjectCommand;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.convert.NewService;
import io.stackctl.template.GoTemplate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.Serial;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Checks a command line without a daemon. Commands convert many values themselves, so the check parses the line and
 * then runs the command until it asks for a connection. Paths are replaced with paths in a temporary directory.
 */
final class ArgumentCheck {
    /** These are not run, because they reach hosts without the connector, or need saved contexts or a terminal. */
    private static final Pattern PARSE_ONLY =
            Pattern.compile("stackctl (cluster|context|dial-stdio|exec|import|node add|swarm trust login)( .*)?");

    /** Valid as a secret, a passphrase and a webhook's URL. */
    private static final String INPUT = "https://example.com/input\n";

    private final Path directory;
    private final Path composeFile;
    private final Path inputFile;

    ArgumentCheck(Path directory) throws IOException {
        this.directory = directory;
        composeFile = Files.writeString(
                directory.resolve("compose.yml"),
                "services: {web: {image: 'web:1'}, app: {image: 'app:1'}, db: {image: 'db:1'}}\n");
        inputFile = Files.writeString(directory.resolve("input"), INPUT);
    }

    /** Stops a command. A {@code ClusterException} would make some commands start a daemon. */
    private static final class ConnectionRequested extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1L;
    }

    /** Returns why the CLI refuses the arguments. A {@code partial} line may omit required arguments. */
    Optional<String> problem(List<String> arguments, boolean partial) {
        try {
            check(arguments.toArray(String[]::new), partial);
            return Optional.empty();
        } catch (ConnectionRequested accepted) {
            return Optional.empty();
        } catch (Exception refused) {
            return Optional.of("stackctl " + String.join(" ", arguments) + ": " + refused.getMessage());
        }
    }

    private void check(String[] arguments, boolean partial) throws Exception {
        CommandContext context = context();
        ParseResult parsed;
        try {
            parsed = Stackctl.createParser(context, arguments).parseArgs(arguments);
        } catch (MissingParameterException missing) {
            if (partial && missing.getCommandLine().getUnmatchedArguments().isEmpty()) {
                return;
            }
            throw new IllegalArgumentException(UsageErrors.text(missing, Optional.empty()), missing);
        }
        CommandLine line = parsed.asCommandLineList().getLast();
        CommandSpec command = line.getCommandSpec();
        convertDeferredValues(context, command);

        boolean onlyNamed = partial && line.getParseResult().matchedArgs().isEmpty();
        if (onlyNamed
                || line.isUsageHelpRequested()
                || PARSE_ONLY.matcher(command.qualifiedName()).matches()) {
            return;
        }
        context.globals().context = "";
        for (ArgSpec argument : command.args()) {
            replacePath(argument, partial);
        }
        if (line.getCommand() instanceof ProjectCommand project
                && line.getParseResult().matchedPositionals().isEmpty()
                && !project.defaultToProjectStack()) {
            if (partial) {
                return;
            }
            throw CommandException.error("the stack name is missing");
        }
        line.<Callable<?>>getCommand().call();
    }

    /** Converts the values that commands use only for, or after, a connection. */
    private static void convertDeferredValues(CommandContext context, CommandSpec command)
            throws CommandException, FlagException {
        if (!context.globals().host.isEmpty()) {
            var _ = GlobalOptions.parseHosts(context.globals().host);
        }
        for (OptionSpec option : command.options()) {
            if (option.paramLabel().equals("FORMAT")) {
                option.originalStringValues().forEach(GoTemplate::parse);
            }
        }
        RepositorySettingsCheck.check(command);
        if (command.userObject() instanceof UpdateServiceCommand) {
            var _ = ServiceFlags.applyAll(
                    NewService.of("web", "web:1"), ServiceFlags.updateFlags(), flag -> values(command, flag), Map.of());
        }
    }

    private static List<String> values(CommandSpec command, Flag flag) {
        return command.findOption(flag.names().getFirst()).stringValues();
    }

    private void replacePath(ArgSpec argument, boolean partial) throws IOException {
        String name = argument instanceof OptionSpec option ? option.longestName() : "";
        String label = argument.paramLabel();
        boolean given = !argument.originalStringValues().isEmpty();
        ParseResult parsed = argument.command().commandLine().getParseResult();
        // Without either option, "swarm client create" writes to the working directory.
        boolean needsOutput = name.equals("--output") && !parsed.hasMatchedOption("--docker-certs");
        if (name.equals("--compose-file") && (given || partial)) {
            set(argument, composeFile.toString());
        } else if (label.equals("file|-")) {
            // Also replaces the prompt.
            set(argument, inputFile.toString());
        } else if (given && label.equals("junit=FILE")) {
            set(argument, argument.<String>getValue().split("=", 2)[0] + "=" + unusedPath());
        } else if ((given || needsOutput) && (label.equals("FILE") || label.equals("DIR"))) {
            boolean written = name.equals("--output") || label.equals("DIR");
            set(argument, written ? unusedPath() : inputFile.toString());
        }
    }

    private String unusedPath() throws IOException {
        return Files.createTempDirectory(directory, "run").resolve("output").toString();
    }

    private static void set(ArgSpec argument, String value) {
        if (argument.isMultiValue()) {
            argument.setValue(List.of(value));
        } else if (argument.type() == Optional.class) {
            argument.setValue(Optional.of(value));
        } else {
            argument.setValue(value);
        }
    }

    private CommandContext context() {
        var discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var input = new ByteArrayInputStream(INPUT.getBytes(StandardCharsets.UTF_8));
        return new CommandContext(
                new Terminal(discarded, discarded, input, false, false),
                Map.of(
                        "HOME", directory.toString(),
                        "COMPOSE_FILE", composeFile.toString(),
                        "STACKCTL_HOST", "unix://" + directory.resolve("absent.sock")),
                InstantSource.fixed(Samples.START),
                _ -> {
                    throw new ConnectionRequested();
                },
                new GlobalOptions());
    }
}
