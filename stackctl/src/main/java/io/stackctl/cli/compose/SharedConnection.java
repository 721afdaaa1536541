package io.stackctl.cli.compose;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import org.jspecify.annotations.Nullable;

/** One connection for all steps of a command, which is opened when the first step needs it. */
public final class SharedConnection implements AutoCloseable {
    private final CommandContext context;
    private @Nullable ClusterClient client;

    public SharedConnection(CommandContext context) {
        this.context = context;
    }

    /** The caller must not close the client. */
    public ClusterClient client() throws CommandException, ClusterException, InterruptedException {
        if (client == null) {
            client = context.connect();
        }
        return client;
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
    }
}
