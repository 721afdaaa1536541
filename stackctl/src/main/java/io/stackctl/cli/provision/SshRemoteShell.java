package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.SshLogin;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.wire.process.Program;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A host that is reached with the system's ssh. All commands share one connection, so ssh prompts only once. */
final class SshRemoteShell implements RemoteShell {
    private static final String UPLOAD = "mkdir -p /var/cache/stackctl && cat > /var/cache/stackctl/upload";

    private final SshLogin login;
    private final HostAddress.Ssh address;
    private boolean sudo;
    private boolean loggedIn;
    private boolean groupsChanged;

    private SshRemoteShell(SshLogin login, HostAddress.Ssh address) {
        this.login = login;
        this.address = address;
    }

    static SshRemoteShell open(String program, HostAddress.Ssh address, Map<String, String> environment)
            throws CommandException, InterruptedException {
        var login = SshLogin.of(program, address, environment);
        login.renewIfDead();
        var server = new SshRemoteShell(login, address);
        server.logIn();
        return server;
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

    private String execute(List<String> arguments, Input input) throws CommandException, InterruptedException {
        try (var source = input.open()) {
            var ssh = new Program(command(arguments)).input(source).stopGracefully();
            var result = ssh.run(Limits.STEP_TIMEOUT, Limits.MAX_OUTPUT_BYTES);
            if (result.code() != 0) {
                // Cloud images explain on stdout why they refuse a login as root.
                var errors = (result.errors() + (loggedIn ? "" : result.output().excerpt()))
                        .replace("\r", "")
                        .strip();
                throw error(errors.isEmpty() ? "ssh exited with code " + result.code() : errors);
            }
            return result.output().text();
        } catch (TimeoutException _) {
            throw error("no result after " + Limits.STEP_TIMEOUT.toMinutes() + " minutes");
        } catch (IOException failure) {
            throw error(String.valueOf(failure.getMessage()));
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
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
