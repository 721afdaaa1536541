package io.stackctl.cli.commands.backup;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/**
 * Reads a backup passphrase from a file, a systemd credential or a terminal prompt. It is never taken from the command
 * line, which every user on the host can read.
 */
public final class PassphraseOption {
    private static final String CREDENTIALS_VARIABLE = "CREDENTIALS_DIRECTORY";
    private static final String CREDENTIAL_NAME = "stackctl-backup-passphrase";

    @Option(
            names = "--passphrase-file",
            paramLabel = "file|-",
            description = "Read the passphrase from the first line of this file, or - for stdin (default: the systemd "
                    + "credential stackctl-backup-passphrase, otherwise prompt)")
    private String file = "";

    /** {@code confirm} asks for confirmation, to catch typos in a new passphrase. */
    public String read(CommandContext context, boolean confirm) throws CommandException {
        var text = readProvided(context);
        var passphrase = text.isPresent() ? text.get() : prompt(context, confirm);
        if (passphrase.length() < Limits.MIN_PASSPHRASE_LENGTH) {
            throw CommandException.error("the passphrase is too short: it must have at least "
                    + Limits.MIN_PASSPHRASE_LENGTH + " characters");
        }
        return passphrase;
    }

    private Optional<String> readProvided(CommandContext context) throws CommandException {
        if (file.equals("-")) {
            return Optional.of(firstLine(context.terminal()::in));
        }
        if (!file.isEmpty()) {
            return Optional.of(firstLine(() -> Files.newInputStream(Path.of(file))));
        }
        var credential = Path.of(context.environment().getOrDefault(CREDENTIALS_VARIABLE, ""), CREDENTIAL_NAME);
        return context.environment().containsKey(CREDENTIALS_VARIABLE) && Files.exists(credential)
                ? Optional.of(firstLine(() -> Files.newInputStream(credential)))
                : Optional.empty();
    }

    private interface StreamSource {
        InputStream open() throws IOException;
    }

    private static String firstLine(StreamSource source) throws CommandException {
        try (var in = source.open()) {
            var text = new String(in.readNBytes(Limits.MAX_PASSPHRASE_BYTES), StandardCharsets.UTF_8);
            return text.lines().findFirst().orElse("");
        } catch (IOException failure) {
            throw FileErrors.unreadableSecret("passphrase", failure);
        }
    }

    private static String prompt(CommandContext context, boolean confirm) throws CommandException {
        var first = context.terminal()
                .readPassword("Backup passphrase: ")
                .orElseThrow(() -> CommandException.error("no passphrase given: provide one with --passphrase-file"));
        if (confirm
                && !first.equals(context.terminal()
                        .readPassword("Repeat the passphrase: ")
                        .orElse(""))) {
            throw CommandException.error("the passphrases do not match");
        }
        return first;
    }
}
