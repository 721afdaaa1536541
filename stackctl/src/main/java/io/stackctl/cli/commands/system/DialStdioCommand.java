package io.stackctl.cli.commands.system;

import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.UnixConnection;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FileErrors;
import io.stackctl.cli.framework.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** {@code stackctl dial-stdio}: the remote end of {@code --host ssh://...}. */
@Command(
        description = "Proxy stdin and stdout to the local daemon (used by --host ssh://...)",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl --host ssh://root@manager ls",
            "",
            "This example runs: ssh -T -- root@manager stackctl dial-stdio"
        })
public final class DialStdioCommand implements Callable<Integer> {
    private final CommandContext context;

    public DialStdioCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        if (!(context.host() instanceof HostAddress.Unix(var socket))) {
            throw CommandException.error("dial-stdio can only connect to the local daemon through its Unix socket");
        }
        UnixConnection.probe(new HostAddress.Unix(socket));
        try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            var in = context.terminal().in();
            var out = context.terminal().out();
            Thread.ofPlatform().daemon().name("to-daemon").start(() -> forwardStdin(in, channel));
            copy(Channels.newInputStream(channel), out);
        } catch (ClosedChannelException _) {
            // The caller closed stdin, which is how every connection ends.
        } catch (IOException failure) {
            throw CommandException.error(
                    "cannot connect to the stackctl daemon at " + context.host() + ": " + FileErrors.reason(failure));
        }
        return ExitCode.SUCCESS.number();
    }

    /** Closes the channel at the end of input, because the caller no longer reads the daemon's responses. */
    private static void forwardStdin(InputStream in, SocketChannel channel) {
        try {
            copy(in, Channels.newOutputStream(channel));
            channel.close();
        } catch (IOException _) {
            // The daemon disconnected; the copy in the other direction detects that too.
        }
    }

    private static void copy(InputStream from, OutputStream to) throws IOException {
        var bytes = new byte[Limits.COPY_BUFFER_SIZE];
        for (int count = from.read(bytes); count >= 0; count = from.read(bytes)) {
            to.write(bytes, 0, count);
            to.flush();
        }
    }
}
