package io.stackctl.cli.commands.swarm;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stackctl swarm unlock}. */
@Command(
        description = "Unlock this manager so that it can read its data and rejoin the swarm",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl swarm unlock",
            "  stackctl swarm unlock --key-file /media/usb/unlock-key",
            "  pass show swarm | stackctl swarm unlock",
            "",
            "Without --key-file, the key is prompted for on the terminal without echo, or read from standard input.",
            "Under systemd, LoadCredentialEncrypted=stackctl-unlock-key:FILE unlocks the daemon at every start."
        })
public final class UnlockClusterCommand implements Callable<Integer> {
    private final CommandContext context;

    @Option(names = "--key-file", paramLabel = "FILE", description = "Read the unlock key from a file")
    private String keyFile = "";

    public UnlockClusterCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        try (var client = context.connectToHost()) {
            // Check first, to avoid prompting for a key that is not needed.
            var status = client.status();
            if (!status.locked()) {
                throw CommandException.error(
                        status.active() ? "Error: swarm is not locked" : "Error: This node is not part of a swarm");
            }
            client.swarm().unlock(key());
        }
        return ExitCode.SUCCESS.number();
    }

    private String key() throws CommandException {
        if (!keyFile.isEmpty()) {
            return ExternalAuthorityOption.readFile(keyFile, "unlock key").strip();
        }
        var typed = context.terminal().readPassword("Enter unlock key: ");
        if (typed.isPresent()) {
            return typed.get().strip();
        }
        try {
            var line = new BufferedReader(
                            new InputStreamReader(context.terminal().in(), StandardCharsets.UTF_8))
                    .readLine();
            return line == null ? "" : line.strip();
        } catch (IOException failure) {
            throw CommandException.error("cannot read the unlock key: " + FileErrors.reason(failure));
        }
    }
}
