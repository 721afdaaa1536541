package io.stackctl.cli.client.connection;

import io.grpc.ManagedChannel;
import java.util.List;

/** A channel to one daemon. {@code release} frees the thread and the processes behind it. */
public record DaemonLink(ManagedChannel channel, Runnable release) implements AutoCloseable {
    static DaemonLink overSocket(HostAddress.Unix socket) {
        var thread = new ConnectionThread();
        return new DaemonLink(UnixConnection.openLightweight(socket, thread), thread::close);
    }

    /** Connects through {@code stackctl dial-stdio}; the parameters are those of {@link SshConnection}. */
    public static DaemonLink overRelay(List<String> command, String name, boolean showErrors)
            throws ClusterException, InterruptedException {
        var ssh = SshConnection.open(command, name, showErrors);
        var thread = new ConnectionThread();
        return new DaemonLink(UnixConnection.open(ssh.socket(), thread), () -> {
            thread.close();
            ssh.close();
        });
    }

    public static DaemonLink overTcp(HostAddress.Tcp host, ClientCertificate certificate) throws ClusterException {
        TcpConnection.probe(host);
        var thread = new ConnectionThread();
        return new DaemonLink(TcpConnection.open(host, certificate, thread), thread::close);
    }

    @Override
    public void close() {
        channel.shutdownNow();
        release.run();
    }
}
