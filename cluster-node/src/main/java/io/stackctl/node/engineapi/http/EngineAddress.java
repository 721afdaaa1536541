package io.stackctl.node.engineapi.http;

import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** The engine's listen address: {@code unix:///var/run/docker.sock} or {@code tcp://HOST:PORT}. */
public record EngineAddress(String text) {
    private static final String UNIX = "unix://";
    private static final int PORT = 2375;

    /**
     * Whether the engine's socket is at {@code socket}, even if the engine is stopped. Compares the real directories,
     * because on most hosts {@code /var/run} links to {@code /run}.
     */
    boolean isAt(Path socket) throws IOException {
        if (!text.startsWith(UNIX)) {
            return false;
        }
        var engineSocket = Path.of(text.substring(UNIX.length())).toAbsolutePath();
        var other = socket.toAbsolutePath();
        var directory = engineSocket.getParent();
        var otherDirectory = other.getParent();
        return directory != null
                && otherDirectory != null
                && Objects.equals(engineSocket.getFileName(), other.getFileName())
                && Files.isDirectory(directory)
                && Files.isSameFile(directory, otherDirectory);
    }

    SocketAddress socket() {
        if (text.startsWith(UNIX)) {
            return new DomainSocketAddress(text.substring(UNIX.length()));
        }
        var uri = URI.create(text);
        return new InetSocketAddress(uri.getHost(), uri.getPort() < 0 ? PORT : uri.getPort());
    }
}
