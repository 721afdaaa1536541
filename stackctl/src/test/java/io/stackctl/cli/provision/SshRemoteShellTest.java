package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.connection.HostAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real script through stand-ins for ssh and sudo. */
class SshRemoteShellTest {
    @TempDir
    Path directory;

    private Path program(String name, String script) throws IOException {
        var file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + script + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
        return file;
    }

    private SshRemoteShell open(String sudo) throws Exception {
        program("id", "echo 1000");
        program("sudo", sudo);
        var ssh = program("ssh", "for last; do :; done; PATH=${0%/*}:$PATH exec sh -c \"$last\"");
        return SshRemoteShell.open(ssh.toString(), new HostAddress.Ssh("admin@a", Optional.empty()), Map.of());
    }

    @Test
    void argumentsArriveUnchangedAndAFailureNamesTheHost() throws Exception {
        var server = open("shift; exec \"$@\"");
        try {
            assertThat(server.usesSudo()).isTrue();
            assertThatThrownBy(() -> server.run(List.of("fail", "it's  $HOME; *")))
                    .hasMessage("admin@a: it's  $HOME; *");
        } finally {
            server.close();
        }
    }

    @Test
    void aSudoThatNeedsAPasswordIsExplained() {
        assertThatThrownBy(() -> open("echo 'sudo: a password is required' >&2; exit 1"))
                .hasMessageContainingAll("admin@a: sudo: a password is required", "log in as root");
    }

    @Test
    void aRefusedLoginShowsBothOutputStreams() throws IOException {
        var ssh = program("ssh", "echo 'Permanently added' >&2; echo 'Please login as the user ubuntu'; exit 142");
        assertThatThrownBy(() ->
                        SshRemoteShell.open(ssh.toString(), new HostAddress.Ssh("root@a", Optional.empty()), Map.of()))
                .hasMessage("root@a: Permanently added\nPlease login as the user ubuntu");
    }

    @Test
    void aProfileThatPrintsNoNewlineDoesNotHideTheFirstLine() throws Exception {
        program("id", "echo 0");
        program("sudo", "exit 1");
        var ssh = program("ssh", "printf Welcome; for last; do :; done; PATH=${0%/*}:$PATH exec sh -c \"$last\"");
        var server = SshRemoteShell.open(ssh.toString(), new HostAddress.Ssh("root@a", Optional.empty()), Map.of());
        try {
            assertThat(server.usesSudo()).isFalse();
            assertThat(server.run(List.of("echo", "hostname=a")).lines()).contains("hostname=a");
        } finally {
            server.close();
        }
    }
}
