package io.stackctl.node.socket;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.stackctl.node.io.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import org.jspecify.annotations.Nullable;

/** The process at the other end of a Unix socket connection, as the kernel reports it. */
public final class LocalPeer {
    private final long pid;
    private final int uid;
    private volatile @Nullable String name;

    LocalPeer(long pid, int uid) {
        this.pid = pid;
        this.uid = uid;
    }

    public static LocalPeer of(Channel connection) throws IOException {
        var credentials = ((EpollDomainSocketChannel) connection).peerCredentials();
        return new LocalPeer(credentials.pid(), credentials.uid());
    }

    boolean isThisProcess() {
        return pid == ProcessHandle.current().pid();
    }

    /** Returns {@code unix:USER@HOST}. The first call may query a directory service, so keep it off the event loops. */
    public String name() {
        var cached = name;
        if (cached == null) {
            cached = "unix:" + userName() + "@" + Host.name();
            name = cached;
        }
        return cached;
    }

    /**
     * Java has no UID-to-name lookup, so this reads the owner of {@code /proc/PID}. Returns the numeric ID if the
     * process has exited or changed its user since it connected.
     */
    private String userName() {
        try {
            var attributes = Files.readAttributes(Path.of("/proc", Long.toString(pid)), "unix:uid,owner");
            if (Integer.valueOf(uid).equals(attributes.get("uid"))
                    && attributes.get("owner") instanceof UserPrincipal owner) {
                return owner.getName();
            }
        } catch (IOException gone) {
            // Fall back to the numeric user ID.
        }
        return Integer.toUnsignedString(uid);
    }
}
