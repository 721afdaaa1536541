package io.stackctl.cli.commands.backup;

import io.stackctl.cli.client.BackupClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/**
 * Collects the passphrase, credentials and CA certificate of a repository. Credentials are not command-line options,
 * because every user on the host can read a command line.
 */
public final class AccessOptions {
    private static final int MAX_FILE_BYTES = 64 << 10;

    /**
     * The storage backends, by the prefix of a repository location. Each lists the environment variables that restic
     * reads for it. Variables that name a file are left out, because the nodes do not have that file.
     */
    private static final Map<String, Backend> BACKENDS = Map.of(
            "s3",
                    new Backend(
                            "AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|DEFAULT_REGION)",
                            List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY")),
            "b2", new Backend("B2_ACCOUNT_(ID|KEY)", List.of("B2_ACCOUNT_ID", "B2_ACCOUNT_KEY")),
            "azure",
                    new Backend(
                            "AZURE_(ACCOUNT_(NAME|KEY|SAS)|ENDPOINT_SUFFIX)",
                            List.of("AZURE_ACCOUNT_NAME", "AZURE_ACCOUNT_KEY")),
            "gs", new Backend("GOOGLE_(PROJECT_ID|ACCESS_TOKEN)", List.of()),
            "swift",
                    new Backend(
                            "ST_(AUTH|USER|KEY)|OS_(AUTH|REGION|USER|PASSWORD|TENANT|PROJECT|TRUST|APPLICATION|STORAGE)\\w*",
                            List.of()),
            "rest", new Backend("RESTIC_REST_(USERNAME|PASSWORD)", List.of()));

    private record Backend(String variableNamePattern, List<String> required) {}

    @Option(
            names = "--credentials-file",
            paramLabel = "FILE",
            description =
                    "File with restic's variables for the storage as NAME=value lines, such as AWS_ACCESS_KEY_ID (default: the environment, otherwise prompt)")
    private String credentialsFile = "";

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "PEM file with the CA certificate of the storage server")
    private String caFile = "";

    public boolean isSpecified() {
        return !credentialsFile.isEmpty() || !caFile.isEmpty();
    }

    /** {@code confirm} asks for the passphrase twice. */
    public BackupClient.Access read(
            CommandContext context, String location, PassphraseOption passphrase, boolean confirm)
            throws CommandException {
        Optional<String> certificate = caFile.isEmpty()
                ? Optional.empty()
                : Optional.of(new String(content(caFile, "CA certificate"), StandardCharsets.UTF_8));
        if (certificate.isPresent() && !certificate.get().contains("-----BEGIN CERTIFICATE-----")) {
            throw CommandException.error(caFile + " contains no certificate in PEM format");
        }
        var credentials = credentialsFile.isEmpty() ? fromEnvironmentOrPrompt(context, location) : fromFile();
        return new BackupClient.Access(location, passphrase.read(context, confirm), credentials, certificate);
    }

    private static Map<String, String> fromEnvironmentOrPrompt(CommandContext context, String location)
            throws CommandException {
        var backend = BACKENDS.get(location.split(":", 2)[0]);
        if (backend == null) {
            return Map.of();
        }
        var found = new TreeMap<>(context.environment());
        found.entrySet()
                .removeIf(variable -> !variable.getKey().matches(backend.variableNamePattern())
                        || variable.getValue().isEmpty());
        if (!found.isEmpty()) {
            context.printNotice("Using " + String.join(", ", found.keySet()) + " from the environment");
        }
        for (var name : backend.required()) {
            if (!found.containsKey(name)
                    && !(name.equals("AZURE_ACCOUNT_KEY") && found.containsKey("AZURE_ACCOUNT_SAS"))) {
                found.put(
                        name,
                        context.terminal()
                                .readPassword(name + ": ")
                                .map(String::strip)
                                .filter(typed -> !typed.isEmpty())
                                .orElseThrow(() -> CommandException.error("no " + name
                                        + " given: set it in the environment or in a --credentials-file")));
            }
        }
        return Collections.unmodifiableMap(found);
    }

    /**
     * Reads NAME=value lines from the credentials file. Also accepts {@code export} and quotes, since restic's users
     * keep these variables in shell files. Error messages never quote the file's content.
     */
    private Map<String, String> fromFile() throws CommandException {
        var assignment = Pattern.compile("(?:export\\s+)?(\\w+)=([\"']?)(.*)\\2");
        var found = new TreeMap<String, String>();
        var lines = new String(content(credentialsFile, "credentials"), StandardCharsets.UTF_8)
                .lines()
                .map(String::strip)
                .toList();
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index);
            var match = assignment.matcher(line);
            if (match.matches()) {
                found.put(match.group(1), match.group(3));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw CommandException.error(credentialsFile + ":" + (index + 1) + ": expected NAME=value");
            }
        }
        return found;
    }

    private static byte[] content(String file, String description) throws CommandException {
        try (var in = Files.newInputStream(Path.of(file))) {
            var bytes = in.readNBytes(MAX_FILE_BYTES + 1);
            if (bytes.length > MAX_FILE_BYTES) {
                throw CommandException.error(file + " is larger than " + (MAX_FILE_BYTES >> 10) + " KiB");
            }
            return bytes;
        } catch (IOException failure) {
            throw FileErrors.unreadableSecret(description, failure);
        }
    }
}
