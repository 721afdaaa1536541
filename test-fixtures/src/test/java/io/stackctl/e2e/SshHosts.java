package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Real SSH servers on loopback addresses, and a user who has an alias for each. Every server has its own mount
 * namespace, with its own accounts and with one daemon's socket at the default path.
 */
public final class SshHosts implements AutoCloseable {
    private static final Path BIN = Path.of("..", "bin").toAbsolutePath().normalize();

    private final Path home;
    private final int port = FreePorts.next();
    private final Map<String, Process> servers = new LinkedHashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    /** The path of {@code home} must be short enough for sockets. */
    public SshHosts(Path home) throws IOException {
        this.home = home;
        environment.putAll(Map.of(
                "PATH",
                home + "/bin:" + BIN + ":" + System.getenv("PATH"),
                "USER",
                "tester",
                "XDG_RUNTIME_DIR",
                home.toString(),
                "STACKCTL_CONFIG",
                home + "/config"));
        shell("""
                mkdir bin
                ssh-keygen -q -t ed25519 -N '' -f key
                printf '#!/bin/sh\\nexec %s -F %s/ssh_config "$@"\\n' > bin/ssh
                chmod +x bin/ssh
                cat > ssh_config <<END
                Port %d
                IdentityFile $PWD/key
                IdentityAgent none
                UserKnownHostsFile $PWD/known_hosts
                END
                cat > passwd <<END
                root:*:0:0::/run:/bin/bash
                nobody:*:65534:65534::/run:/bin/sh
                sshd:*:100:65534::/run/sshd:/bin/false
                END
                echo root:x:0: > group
                chmod 644 passwd group
                """.formatted(Commands.path("ssh", "openssh-client"), home, port));
    }

    /** Starts a server whose shell profile prints text. The first has the address 127.0.0.11, the next 127.0.0.12. */
    public void start(String alias, String daemonHost, String... settings) throws Exception {
        var address = "127.0.0." + (11 + servers.size());
        configure("Host " + alias, "HostName " + address);
        shell("echo \"[%s]:%d $(cat key.pub)\" >> known_hosts".formatted(address, port));
        Files.writeString(home.resolve(alias + ".conf"), """
                ListenAddress %s:%d
                HostKey %s/key
                AuthorizedKeysFile /run/key.pub
                PidFile none
                StrictModes no
                LogLevel VERBOSE
                SetEnv PATH=%s:/usr/bin:/bin JAVA_HOME=%s
                %s
                """.formatted(
                        address, port, home, BIN, System.getProperty("java.home"), String.join("\n", settings)));
        var script = """
                mount -t tmpfs -o mode=755 tmpfs /run
                mkdir /run/sshd /run/stackctl
                install -m 644 key.pub /run
                echo 'printf Welcome' > /run/.bashrc
                mount --bind "$(dirname %s)" /run/stackctl
                mount --bind passwd /etc/passwd
                mount --bind group /etc/group
                exec %s -D -f "$PWD/$0.conf" -E "$PWD/$0.log"
                """.formatted(daemonHost.substring("unix://".length()), Commands.path("sshd", "openssh-server"));
        servers.put(
                alias,
                new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sh", "-ec", script, alias)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(
                                home.resolve(alias + ".log").toFile()))
                        .start());
        Await.until("sshd listens", () -> logged(alias, "Server listening") > 0);
    }

    /** Appends to the user's ssh configuration. */
    void configure(String... lines) throws IOException {
        Files.write(home.resolve("ssh_config"), List.of(lines), StandardOpenOption.APPEND);
    }

    /** The user's variables, which a test may change. */
    public Map<String, String> environment() {
        return environment;
    }

    long logins(String alias) throws IOException {
        return logged(alias, "Accepted publickey");
    }

    long logged(String alias, String text) throws IOException {
        return Files.readAllLines(home.resolve(alias + ".log")).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    /** Makes the established connections silent, as a reboot of the host does. */
    void freezeConnections(String alias) {
        server(alias).descendants().forEach(process -> shell("kill -STOP " + process.pid() + " || true"));
    }

    /** Makes new connections silent too. */
    void freeze(String alias) {
        shell("kill -STOP " + server(alias).pid());
        freezeConnections(alias);
    }

    private Process server(String alias) {
        return Objects.requireNonNull(servers.get(alias));
    }

    /** Runs the CLI in this process. */
    CliRun run(String line) {
        return CliRun.with(environment, line.split(" ", -1));
    }

    CliRun good(String line) {
        var run = run(line);
        assertThat(run.code()).as("%s%n%s", line, run.all()).isZero();
        return run;
    }

    /** Runs a script that must succeed, and returns its output. */
    public String shell(String script) {
        var run = new ClientShell(home, environment).run(home, "sh -ec '" + script.replace("'", "'\\''") + "'");
        assertThat(run.code()).as("%s%n%s", script, run.all()).isZero();
        return run.out();
    }

    /** The masters exit when they lose their connections. */
    @Override
    public void close() {
        for (var server : servers.values()) {
            server.descendants().forEach(ProcessHandle::destroyForcibly);
            server.destroyForcibly().onExit().join();
        }
    }
}
