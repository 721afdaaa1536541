package io.stackctl.cli.commands.service;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.compose.LocalProject;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.Limits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code stackctl port-forward}. */
@Command(
        description = "Forward a local TCP port to a task's container on any node",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl port-forward shop_db 5432",
            "  stackctl port-forward shop_db.2 15432:5432",
            "",
            "Listens on 127.0.0.1 until it is interrupted. The service does not have to publish the port. Each connection goes to the task that is running at that time, and needs the same rights as exec."
        })
public final class PortForwardCommand implements Callable<Integer> {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int MAX_PORT = 65_535;

    /** Half of a node's limit on concurrent exec sessions, so that exec still works. Further connections wait. */
    private static final int MAX_CONNECTIONS = 32;

    private final CommandContext context;

    @Parameters(index = "0", paramLabel = "SERVICE|TASK", description = "Service or task to connect to")
    private String target = "";

    @Parameters(
            index = "1",
            paramLabel = "[LOCAL:]PORT",
            description = "Port in the container, optionally preceded by a different local port (0 picks a free one)")
    private String ports = "";

    public PortForwardCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        int colon = ports.indexOf(':');
        int port = parsePort(ports.substring(colon + 1), 1);
        int localPort = colon < 0 ? port : parsePort(ports.substring(0, colon), 0);
        try (var client = context.connect()) {
            var name = LocalProject.service(context, client, target);
            // This call needs the same permissions as forwarding, so an insufficient role is reported now and not at
            // the first connection.
            var _ = client.containers()
                    .fileKind(RunningTask.find(client, name).id().value(), "/");
            try (var listener = listen(localPort, port)) {
                context.printLine(
                        "Forwarding " + LOOPBACK + ":" + listener.getLocalPort() + " to " + name + ":" + port);
                context.terminal().flush();
                var permits = new Semaphore(MAX_CONNECTIONS);
                while (true) {
                    permits.acquire();
                    var socket = listener.accept();
                    Thread.ofVirtual().name("port-forward").start(() -> {
                        try {
                            forward(socket, client, name, port);
                        } finally {
                            permits.release();
                        }
                    });
                }
            }
        }
    }

    private int parsePort(String text, int min) throws CommandException {
        int number = text.matches("[0-9]{1,5}") ? Integer.parseInt(text) : -1;
        if (number < min || number > MAX_PORT) {
            throw CommandException.error(
                    "invalid port " + ports + ": expected PORT or LOCAL:PORT, with TCP ports from 1 to " + MAX_PORT);
        }
        return number;
    }

    private static ServerSocket listen(int localPort, int port) throws CommandException {
        try {
            return new ServerSocket(localPort, 0, InetAddress.ofLiteral(LOOPBACK));
        } catch (IOException failure) {
            throw CommandException.error("cannot listen on " + LOOPBACK + ":" + localPort + ": " + failure.getMessage()
                    + "; choose another local port, or use 0:" + port + " for a free one");
        }
    }

    private void forward(Socket socket, ClusterClient client, String name, int port) {
        try (socket) {
            socket.setTcpNoDelay(true);
            try (var remote = client.containers()
                    .connect(RunningTask.find(client, name).id().value(), port)) {
                Thread.ofVirtual().name("port-forward-input").start(() -> send(socket, remote));
                while (remote.next() instanceof RemoteCommand.Output.Text(var _, var bytes)) {
                    socket.getOutputStream().write(bytes.toArray());
                }
            } catch (ClusterException | CommandException failure) {
                // Send a TCP reset, so that the local program does not mistake a truncated response for a complete one.
                socket.setSoLinger(true, 0);
                context.printNotice(String.valueOf(failure.getMessage()));
            }
        } catch (IOException | InterruptedException _) {
            // The local program has disconnected.
        }
    }

    private static void send(Socket socket, RemoteCommand remote) {
        var buffer = new byte[Limits.COPY_BUFFER_SIZE];
        try {
            var input = socket.getInputStream();
            for (int count = input.read(buffer); count >= 0; count = input.read(buffer)) {
                if (!remote.write(buffer, 0, count)) {
                    return;
                }
            }
            remote.endInput();
        } catch (IOException | InterruptedException _) {
            remote.cancel();
        } catch (ClusterException | IllegalStateException _) {
            // The call has failed or was closed. The thread that reads its output reports why.
        }
    }
}
