package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host that is reached with the system's ssh. All commands share one connection, so ssh prompts only once. */
final class SshRemoteShell implements RemoteShell {
    private static final String UPLOAD = "mkdir -p /var/cache/stackctl && cat > /var/cache/stackctl/upload";

    private final SshLogin login;
    private final HostAddress.Ssh address;
    private final Path directory;
    private boolean sudo;
    private boolean loggedIn;
    private boolean groupsChanged;

    private SshRemoteShell(SshLogin login, HostAddress.Ssh address, Path directory) {
        this.login = login;
        this.address = address;
        this.directory = directory;
    }

    static SshRemoteShell open(String program, HostAddress.Ssh address, Map<String, String> environment)
            throws CommandException, InterruptedException {
        var login = SshLogin.of(program, address, environment);
        login.renewIfDead();
        SshRemoteShell server;
        try {
            server = new SshRemoteShell(login, address, Files.createTempDirectory("ssh"));
        } catch (IOException failure) {
            throw CommandException.error("cannot create a temporary directory: " + FileErrors.reason(failure));
        }
        try {
            server.logIn();
            return server;
        } catch (CommandException | InterruptedException failure) {
            server.close();
            throw failure;
        }
    }

    private void logIn() throws CommandException, InterruptedException {
        // Check every line for UID 0, because a shell profile may print text, even without a final newline.
        sudo = execute(List.of("sh", "-c", "echo; id -u"), InputStream::nullInputStream)
                .lines()
                .noneMatch("0"::equals);
        loggedIn = true;
        if (sudo) {
            try {
                var _ = execute(List.of("true"), InputStream::nullInputStream);
            } catch (CommandException refused) {
                throw CommandException.error(
                        refused.getMessage() + "; log in as root, or as a user who can use sudo without a password");
            }
        }
    }

    @Override
    public HostAddress.Ssh address() {
        return address;
    }

    @Override
    public String hostName() {
        return login.hostName();
    }

    @Override
    public void grantAccess() throws CommandException, InterruptedException {
        var _ = run(List.of("grant_access"));
        groupsChanged = true;
    }

    @Override
    public boolean usesSudo() {
        return sudo;
    }

    @Override
    public String run(List<String> step) throws CommandException, InterruptedException {
        return execute(
                Stream.concat(Stream.of("sh", "-s"), step.stream()).toList(),
                () -> Objects.requireNonNull(SshRemoteShell.class.getResourceAsStream("host.sh")));
    }

    @Override
    public void upload(Path file) throws CommandException, InterruptedException {
        var _ = execute(List.of("sh", "-c", UPLOAD), () -> Files.newInputStream(file));
    }

    @Override
    public ClusterClient connect() throws ClusterException, InterruptedException {
        return ClusterClient.overSsh(
                command(List.of("stackctl", "--host", HostAddress.DEFAULT.toString(), "dial-stdio")));
    }

    private interface Input {
        InputStream open() throws IOException;
    }

    /**
     * Runs a remote command. Its output goes to files, because ssh's background ControlMaster process may inherit a
     * pipe and keep it open.
     */
    private String execute(List<String> arguments, Input input) throws CommandException, InterruptedException {
        try (var source = input.open()) {
            var process = new ProcessBuilder(command(arguments))
                    .redirectOutput(directory.resolve("output").toFile())
                    .redirectError(directory.resolve("errors").toFile())
                    .start();
            try {
                Thread.ofPlatform().daemon().name("ssh-input").start(() -> feed(source, process));
                if (!process.waitFor(Limits.STEP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                    throw error("no result after " + Limits.STEP_TIMEOUT.toMinutes() + " minutes");
                }
            } finally {
                process.destroy();
            }
            if (process.exitValue() != 0) {
                // Cloud images explain on stdout why they refuse a login as root.
                var errors = (read("errors") + (loggedIn ? "" : read("output")))
                        .replace("\r", "")
                        .strip();
                throw error(errors.isEmpty() ? "ssh exited with code " + process.exitValue() : errors);
            }
            return read("output");
        } catch (IOException failure) {
            throw error(String.valueOf(failure.getMessage()));
        }
    }

    private static void feed(InputStream source, Process process) {
        try (var input = process.getOutputStream()) {
            source.transferTo(input);
        } catch (IOException _) {
            // A failed write shows up in the exit code or as a checksum mismatch.
        }
    }

    private String read(String name) throws IOException {
        try (var file = Files.newInputStream(directory.resolve(name))) {
            return new String(file.readNBytes(Limits.MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
        }
    }

    private CommandException error(String message) {
        return CommandException.error(address.destination() + ": " + message);
    }

    private List<String> command(List<String> arguments) {
        return login.command((sudo ? "sudo -n " : "")
                + arguments.stream()
                        .map(argument -> "'" + argument.replace("'", "'\\''") + "'")
                        .collect(Collectors.joining(" ")));
    }

    @Override
    public void close() {
        try {
            // The shared connection outlives this command, and keeps the groups that the user had at the login.
            if (groupsChanged) {
                login.renew();
            }
            for (var name : List.of("output", "errors")) {
                Files.deleteIfExists(directory.resolve(name));
            }
            Files.delete(directory);
        } catch (IOException _) {
            // Cleanup is best effort.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
