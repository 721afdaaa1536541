package io.stackctl.cli.client.connection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/** Lets the Docker CLI use the shared connection and the session overrides. Docker has no setting for ssh's options, so it gets a wrapper. */
public final class DockerSsh {
    /** Docker also runs ssh for builders and Git contexts on other hosts, which must not use this connection. */
    private static final String WRAPPER = """
            #!/bin/sh
            PATH=$STACKCTL_SSH_PATH
            login() { ssh -G $STACKCTL_SSH_OPTIONS "$@" </dev/null 2>/dev/null | grep -E '^(user|hostname|port|proxyjump|proxycommand) '; }
            [ "$(login "$@")" = "$(login -- "$STACKCTL_SSH_HOST")" ] || exec ssh "$@"
            exec ssh $STACKCTL_SSH_OPTIONS "$@"
            """;

    private DockerSsh() {}

    /** Returns the environment for docker, which is unchanged unless {@code DOCKER_HOST} is an ssh:// address. */
    public static Map<String, String> environment(Map<String, String> environment) throws InterruptedException {
        var host = HostAddress.parse(environment.getOrDefault("DOCKER_HOST", ""));
        var path = environment.get("PATH");
        if (path == null || host.isEmpty() || !(host.get() instanceof HostAddress.Ssh address)) {
            return environment;
        }
        var login = SshLogin.of(address, environment);
        if (!login.isShared() && login.sessionOverrides().isEmpty()) {
            return environment;
        }
        var directory = SocketDirectory.find(environment).map(sockets -> sockets.resolve("bin"));
        if (directory.isEmpty() || !install(directory.get())) {
            return environment;
        }
        var changed = new HashMap<>(environment);
        changed.put("PATH", directory.get() + ":" + path);
        changed.put("STACKCTL_SSH_PATH", path);
        changed.put("STACKCTL_SSH_HOST", address.toString());
        changed.put("STACKCTL_SSH_OPTIONS", String.join(" ", login.options()));
        return changed;
    }

    /** Returns false if the wrapper cannot run, as on a noexec file system. Docker then logs in by itself. */
    private static boolean install(Path directory) {
        var wrapper = directory.resolve("ssh");
        try {
            if (!Files.exists(wrapper) || !Files.readString(wrapper).equals(WRAPPER)) {
                var temporary = Files.createTempFile(Files.createDirectories(directory), "ssh", ".new");
                Files.writeString(temporary, WRAPPER);
                Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwx------"));
                Files.move(temporary, wrapper, StandardCopyOption.ATOMIC_MOVE);
            }
            return Files.isExecutable(wrapper);
        } catch (IOException _) {
            return false;
        }
    }
}
