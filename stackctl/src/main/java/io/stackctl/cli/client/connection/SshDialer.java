package io.stackctl.cli.client.connection;

import io.stackctl.cli.client.connection.ClusterException.Reason;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Connects to one host's daemon. The shared SSH connection forwards a local socket to the daemon's socket, so later
 * commands start no process on the host. Where that is not possible, {@code stackctl dial-stdio} relays the bytes.
 */
public final class SshDialer {
    /** ssh's exit code for its own failures. */
    private static final int SSH_FAILED = 255;

    /**
     * Prints the socket that dial-stdio would use, unless a context on the host selects it. The script is sent on stdin
     * because the login shell may be fish or csh. A session keeps the groups that its connection had at login.
     */
    private static final String FIND_SOCKET = """
            echo
            current=${STACKCTL_CONFIG:-${XDG_CONFIG_HOME:-$HOME/.config}/stackctl}/current
            [ -z "$STACKCTL_CONTEXT" ] || exit 0
            [ -n "$STACKCTL_HOST" ] || [ ! -s "$current" ] || grep -qx default "$current" || exit 0
            socket=${STACKCTL_HOST:-/run/stackctl/stackctl.sock}
            socket=${socket#unix://}
            case $socket in *[!A-Za-z0-9_./-]*) exit 0 ;; esac
            if [ -S "$socket" ] && [ -w "$socket" ]; then echo "stackctl-socket $socket"; exit 0; fi
            for group in $(id -G "$(id -un)"); do
              case " $(id -G) " in *" $group "*) ;; *) echo "stackctl-new-group $group" ;; esac
            done
            """;

    private final HostAddress.Ssh address;
    private final SshLogin login;
    private final boolean interactive;
    private Optional<ClusterException> loginFailure = Optional.empty();
    private Deadline nextLogin = Deadline.expired();

    private enum Forwarding {
        WORKS,
        CLOSED,
        SILENT
    }

    /** {@code interactive} is whether ssh may prompt the user. */
    public SshDialer(HostAddress.Ssh address, Map<String, String> environment, boolean interactive)
            throws InterruptedException {
        this.address = address;
        this.login = SshLogin.of(address, environment);
        this.interactive = interactive;
    }

    public DaemonLink dial() throws ClusterException, InterruptedException {
        if (loginFailure.isPresent() && !nextLogin.hasExpired()) {
            throw loginFailure.get();
        }
        try {
            if (login.isShared() && forward()) {
                return DaemonLink.overSocket(new HostAddress.Unix(login.forwardedSocket()));
            }
            return DaemonLink.overRelay(
                    login.command("stackctl dial-stdio", interactive),
                    address.toString(),
                    interactive && !login.isShared());
        } catch (ClusterException failure) {
            loginFailure = login.isConnected() ? Optional.empty() : Optional.of(failure);
            nextLogin = Deadline.after(Limits.SSH_LOGIN_INTERVAL);
            throw failure;
        } catch (IOException failure) {
            throw new ClusterException(Reason.UNREACHABLE, "cannot use ssh: " + failure.getMessage());
        }
    }

    /** Returns whether the forwarded socket reaches the daemon. */
    private boolean forward() throws ClusterException, IOException, InterruptedException {
        var existing = probe();
        if (existing == Forwarding.WORKS) {
            return true;
        }
        if (existing == Forwarding.SILENT) {
            login.renew();
        }
        try (var lock = FileChannel.open(login.file(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            await(lock);
            // The path comes from the host, and must not turn the request into another kind of forwarding.
            var remote = findSocket().filter(path -> path.matches("/[A-Za-z0-9_./-]+"));
            if (remote.isEmpty()) {
                return false;
            }
            var local = login.forwardedSocket();
            if (!SshLogin.isListening(local)) {
                Files.deleteIfExists(local);
                var _ = login.control("forward", "-L", local + ":" + remote.get());
            }
            return probe() == Forwarding.WORKS;
        }
    }

    /** Lets commands that start together log in once. After the time limit, this command logs in by itself. */
    private static void await(FileChannel lock) throws IOException, InterruptedException {
        var deadline = Deadline.after(Limits.SSH_CONNECT_TIMEOUT);
        while (!tryLock(lock) && !deadline.hasExpired()) {
            Thread.sleep(Limits.INITIAL_BACKOFF);
        }
    }

    private static boolean tryLock(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    private Optional<String> findSocket() throws ClusterException, IOException, InterruptedException {
        if (login.isConnected()) {
            var reused = runScript(Limits.SSH_REUSE_TIMEOUT);
            if (reachedHost(reused) && reused.value("stackctl-new-group").isEmpty()) {
                return reused.value("stackctl-socket");
            }
            login.renew();
        }
        var fresh = runScript(Limits.SSH_TIMEOUT);
        if (reachedHost(fresh)) {
            return fresh.value("stackctl-socket");
        }
        var cause = fresh.exitCode().isEmpty()
                ? "no response within " + Limits.SSH_TIMEOUT.toSeconds() + " s"
                : "ssh exited with code " + SSH_FAILED;
        var remedy = interactive ? "" : " (tried without prompts; to answer them, use --host " + address + ")";
        throw new ClusterException(
                Reason.UNREACHABLE,
                "cannot connect to " + address + ": " + (fresh.errors().isEmpty() ? cause : fresh.errors()) + remedy);
    }

    private SshRun runScript(Duration timeout) throws IOException, InterruptedException {
        return SshRun.of(login.command("sh -s", interactive), FIND_SOCKET, timeout, interactive);
    }

    private static boolean reachedHost(SshRun run) {
        return run.exitCode().isPresent() && !run.exitedWith(SSH_FAILED);
    }

    /** The daemon sends first, so one byte shows that the whole path works. */
    private Forwarding probe() throws InterruptedException {
        Forwarding result;
        try (var socket = SocketChannel.open(UnixDomainSocketAddress.of(login.forwardedSocket()));
                var selector = socket.provider().openSelector()) {
            socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            selector.select(Limits.SSH_REUSE_TIMEOUT.toMillis());
            result = switch (socket.read(ByteBuffer.allocate(Limits.COPY_BUFFER_BYTES))) {
                case -1 -> Forwarding.CLOSED;
                case 0 -> Forwarding.SILENT;
                default -> Forwarding.WORKS;
            };
        } catch (IOException _) {
            result = Forwarding.CLOSED;
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return result;
    }
}
