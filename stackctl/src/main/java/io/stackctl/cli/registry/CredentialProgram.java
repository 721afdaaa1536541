package io.stackctl.cli.registry;

import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import io.stackctl.wire.process.Program;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/**
 * Runs a Docker credential helper, such as {@code docker-credential-pass}. The helper reads the request on stdin and
 * responds in JSON; the response stays in memory.
 */
final class CredentialProgram {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-]+");
    private static final String TOKEN_USERNAME = "<token>";
    private static final String NOT_FOUND_MESSAGE = "credentials not found";

    private final String program;
    private final Map<String, String> environment;

    /** {@code name} is the helper's name without the {@code docker-credential-} prefix. */
    CredentialProgram(String name, Map<String, String> environment) throws CommandException {
        if (!NAME.matcher(name).matches()) {
            throw CommandException.error("invalid credential helper name in Docker's config.json: " + name);
        }
        this.program = "docker-credential-" + name;
        this.environment = environment;
    }

    String program() {
        return program;
    }

    /** Returns the credentials for a server, or empty if the helper has none. */
    Optional<RegistryAuth> get(String server) throws CommandException, InterruptedException {
        try {
            var helper = new Program(List.of(findExecutable(), "get")).errors(Redirect.INHERIT);
            helper.environment().putAll(environment);
            var result = helper.input(server + "\n").run(Limits.CREDENTIAL_HELPER_TIMEOUT, Limits.MAX_CREDENTIAL_BYTES);
            return read(server, result.code(), result.output().text());
        } catch (TimeoutException timeout) {
            throw error(server, "no response within " + Limits.CREDENTIAL_HELPER_TIMEOUT.toSeconds() + " s");
        } catch (IOException failure) {
            throw error(server, "cannot run the helper");
        }
    }

    /** Finds the helper in the user's PATH, which may differ from this process's PATH. */
    private String findExecutable() throws CommandException {
        for (var directory : environment.getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator, -1)) {
            var file = Path.of(directory.isEmpty() ? "." : directory, program);
            if (Files.isExecutable(file)) {
                return file.toString();
            }
        }
        throw CommandException.error("Docker's config.json uses the credential helper " + program
                + ", which is not in the PATH: install it, or remove it from config.json and run docker login again");
    }

    private Optional<RegistryAuth> read(String server, int code, String response) throws CommandException {
        if (code != 0) {
            if (response.contains(NOT_FOUND_MESSAGE)) {
                return Optional.empty();
            }
            var message = response.lines().findFirst().orElse("exited with code " + code);
            throw error(server, message);
        }
        var json = DockerConfig.json(response.getBytes(StandardCharsets.UTF_8))
                .orElseThrow(() -> error(server, "the response is not a JSON object"));
        var user = DockerConfig.text(json, "Username").orElse("");
        var secret = DockerConfig.text(json, "Secret").orElse("");
        var credentials = user.equals(TOKEN_USERNAME)
                ? new RegistryAuth("", "", secret, "")
                : new RegistryAuth(user, secret, "", "");
        return Optional.of(credentials).filter(found -> !found.isEmpty());
    }

    private CommandException error(String server, String reason) {
        return CommandException.error("cannot get the credentials for " + server + " from " + program + ": " + reason);
    }
}
