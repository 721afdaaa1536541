package io.stackctl.cli.client.connection;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32;

/**
 * Builds the ssh commands for one host so that they share a connection, also between runs of the CLI. It uses the
 * master connection of the user's own configuration if there is one, and otherwise a private master.
 */
public final class SshLogin {
    private static final String SHARING_VARIABLE = "STACKCTL_SSH_SHARING";

    /** Settings for interactive logins that break a command or its streams, with the values that turn them off. */
    private static final List<Map.Entry<String, String>> PLAIN_SESSION = List.of(
            Map.entry("remotecommand", "none"),
            Map.entry("requesttty", "auto"),
            Map.entry("sessiontype", "default"),
            Map.entry("stdinnull", "no"),
            Map.entry("forkafterauthentication", "no"),
            Map.entry("permitlocalcommand", "no"),
            Map.entry("exitonforwardfailure", "no"));

    private final String program;
    private final HostAddress.Ssh address;
    private final SshRun configuration;

    /** The control socket of the private master; empty if connections are not shared. */
    private final Optional<Path> privateMaster;

    /** The control socket of the user's master, while that is used. */
    private Optional<Path> userMaster;

    private SshLogin(String program, HostAddress.Ssh address, SshRun configuration, Map<String, String> environment) {
        this.program = program;
        this.address = address;
        this.configuration = configuration;
        this.privateMaster = privateMaster(configuration, environment);
        // A running private master has replaced an unusable master of the user.
        boolean replaced = privateMaster.isPresent() && isListening(privateMaster.get());
        this.userMaster = replaced ? Optional.empty() : userMaster(configuration);
    }

    public static SshLogin of(HostAddress.Ssh address, Map<String, String> environment) throws InterruptedException {
        return of(Programs.find("ssh", environment), address, environment);
    }

    /** Reads the user's configuration for the host, without connecting to it. */
    public static SshLogin of(String program, HostAddress.Ssh address, Map<String, String> environment)
            throws InterruptedException {
        var configuration = run(commandLine(program, List.of("-G"), address), Limits.SSH_CONNECT_TIMEOUT);
        return new SshLogin(program, address, configuration, environment);
    }

    private static Optional<Path> privateMaster(SshRun configuration, Map<String, String> environment) {
        boolean isOpenSsh = configuration.value("hostname").isPresent();
        boolean confirmsEachUse =
                configuration.value("controlmaster").orElse("").endsWith("ask");
        if (!isOpenSsh || confirmsEachUse || "off".equals(environment.get(SHARING_VARIABLE))) {
            return Optional.empty();
        }
        // Any change, such as another jump host, key or agent, gets its own connection.
        var settings = (configuration.output() + environment.getOrDefault("SSH_AUTH_SOCK", ""))
                .getBytes(StandardCharsets.UTF_8);
        var checksum = new CRC32();
        checksum.update(settings);
        var name = Long.toHexString(((long) Arrays.hashCode(settings) << Integer.SIZE) | checksum.getValue());
        return SocketDirectory.find(environment).map(directory -> directory.resolve(name));
    }

    private static Optional<Path> userMaster(SshRun configuration) {
        boolean persists = !configuration.value("controlpersist").orElse("no").equals("no")
                && !configuration.value("controlmaster").orElse("false").equals("false");
        return configuration.value("controlpath").map(Path::of).filter(socket -> persists || isListening(socket));
    }

    /** Returns the name or address that the user's configuration substitutes for an alias. */
    public String hostName() {
        return configuration.value("hostname").orElse(address.host());
    }

    /** Returns the login on another host with the same user and port, as text that is not yet validated. */
    public String onHost(String host) {
        var port = configuration.value("port").orElse("22");
        return "ssh://" + configuration.value("user").map(user -> user + "@").orElse("") + host
                + (port.equals("22") ? "" : ":" + port);
    }

    /** Returns the command line that runs a shell command on the host. It may leave a master in the background. */
    public List<String> command(String remoteCommand) {
        return command(remoteCommand, /* interactive= */ true);
    }

    List<String> command(String remoteCommand, boolean interactive) {
        var options = new ArrayList<>(options());
        if (!interactive) {
            // The cluster may have named this host, so the host gets no prompt to accept its key, and no agent.
            options.addAll(List.of("-oBatchMode=yes", "-oForwardAgent=no", "-oForwardX11=no"));
        }
        options.add("-T");
        var command = commandLine(program, options, address);
        command.add(remoteCommand);
        return command;
    }

    /** No option contains whitespace. */
    List<String> options() {
        var options = new ArrayList<>(List.of("-oConnectTimeout=" + Limits.SSH_CONNECT_TIMEOUT.toSeconds()));
        if (configuration.value("serveraliveinterval").orElse("0").equals("0")) {
            options.add("-oServerAliveInterval=" + Limits.KEEP_ALIVE_INTERVAL.toSeconds());
            options.add("-oServerAliveCountMax=2");
        }
        if (userMaster.isEmpty() && privateMaster.isPresent()) {
            options.addAll(List.of(
                    "-oControlMaster=auto",
                    "-oControlPath=" + privateMaster.get(),
                    "-oControlPersist=" + Limits.SSH_IDLE_TIMEOUT.toSeconds(),
                    // The master must not occupy the ports that the user forwards in interactive sessions.
                    "-oClearAllForwardings=yes"));
        }
        options.addAll(sessionOverrides());
        return options;
    }

    /** Overrides only what ssh has reported, because an older ssh refuses options that it does not know. */
    List<String> sessionOverrides() {
        var options = new ArrayList<String>();
        for (var plain : PLAIN_SESSION) {
            if (!configuration.value(plain.getKey()).orElse(plain.getValue()).equals(plain.getValue())) {
                options.add("-o" + plain.getKey() + "=" + plain.getValue());
            }
        }
        return options;
    }

    private static List<String> commandLine(String program, List<String> options, HostAddress.Ssh address) {
        var command = new ArrayList<>(List.of(program));
        command.addAll(options);
        address.port().ifPresent(port -> command.addAll(List.of("-p", port.toString())));
        command.addAll(List.of("--", address.destination()));
        return command;
    }

    /** Makes the next command log in again. Running sessions continue, and the user's master is only bypassed. */
    public void renew() throws InterruptedException {
        if (!isShared()) {
            return;
        }
        if (userMaster.isPresent()) {
            userMaster = Optional.empty();
            return;
        }
        var _ = control("stop");
        var _ = forwardedSocket().toFile().delete();
    }

    /** Replaces a shared connection that no longer responds, as after a reboot or a change of network. */
    public void renewIfDead() throws InterruptedException {
        if (isConnected()
                && run(command("true"), Limits.SSH_REUSE_TIMEOUT).exitCode().isEmpty()) {
            renew();
        }
    }

    boolean isShared() {
        return privateMaster.isPresent();
    }

    boolean isConnected() {
        return isShared() && isListening(master());
    }

    private Path master() {
        return userMaster.orElse(privateMaster.orElseThrow());
    }

    /** The local end of the master's forwarding to the daemon. */
    Path forwardedSocket() {
        return file(userMaster.isPresent() ? ".user.sock" : ".sock");
    }

    /** Returns a private file that belongs to this shared login. */
    Path file(String suffix) {
        return Path.of(privateMaster.orElseThrow() + suffix);
    }

    /** Sends a request to the master, and returns whether it succeeded. */
    boolean control(String... request) throws InterruptedException {
        // Without a configuration, because ssh would add its forwardings to the request.
        var options = new ArrayList<>(List.of("-F", "/dev/null", "-S", master().toString(), "-O"));
        options.addAll(List.of(request));
        return run(commandLine(program, options, address), Limits.SSH_REUSE_TIMEOUT)
                .exitedWith(0);
    }

    private static SshRun run(List<String> command, Duration timeout) throws InterruptedException {
        try {
            return SshRun.of(command, "", timeout, /* showErrors= */ false);
        } catch (IOException _) {
            // The command that connects reports a missing ssh.
            return new SshRun(OptionalInt.empty(), "", "");
        }
    }

    static boolean isListening(Path socket) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
