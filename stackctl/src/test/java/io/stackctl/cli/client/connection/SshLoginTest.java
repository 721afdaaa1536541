package io.stackctl.cli.client.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real ssh with {@code -G}, so that it prints its effective settings instead of connecting. */
class SshLoginTest {
    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void configureAnInteractiveHost() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/ssh")), "needs OpenSSH");
        var config = Files.writeString(directory.resolve("config"), """
                RemoteCommand tmux attach
                RequestTTY force
                SessionType none
                StdinNull yes
                ForkAfterAuthentication yes
                PermitLocalCommand yes
                ExitOnForwardFailure yes
                """);
        var ssh = Files.writeString(
                directory.resolve("ssh"), "#!/bin/sh\nexec /usr/bin/ssh -G -F " + config + " \"$@\"\n");
        assertThat(ssh.toFile().setExecutable(true)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void commandsOverrideInteractiveSettings(String sharing) throws Exception {
        var login = SshLogin.of(new HostAddress.Ssh("localhost", Optional.empty()), environment(sharing));
        assertPlainSession(login.command("true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"on", "off"})
    void dockersCommandsOverrideInteractiveSettings(String sharing) throws Exception {
        var command = new ArrayList<>(List.of("env"));
        DockerSsh.environment(environment(sharing)).forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of("ssh", "--", "localhost", "docker system dial-stdio"));
        assertPlainSession(command);
    }

    private Map<String, String> environment(String sharing) {
        return Map.of(
                "PATH",
                directory + ":/usr/bin:/bin",
                "XDG_RUNTIME_DIR",
                directory.toString(),
                "DOCKER_HOST",
                "ssh://localhost",
                "STACKCTL_SSH_SHARING",
                sharing);
    }

    private static void assertPlainSession(List<String> command) throws Exception {
        var run = SshRun.of(command, "", Limits.SSH_TIMEOUT, /* showErrors= */ false);
        assertThat(run.output().lines())
                .as(run.errors())
                .contains(
                        "sessiontype default",
                        "stdinnull no",
                        "forkafterauthentication no",
                        "permitlocalcommand no",
                        "exitonforwardfailure no");
        // With a command, neither value allocates a terminal.
        assertThat(run.value("requesttty").orElseThrow()).isIn("false", "auto");
        assertThat(run.value("remotecommand")).isEmpty();
    }
}
