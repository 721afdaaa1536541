package io.stackctl.cli.client;

import io.stackctl.cli.client.connection.ClusterException;

/** A process in a container. One thread reads its output; other threads may write its input. */
public interface RemoteProcess {
    /** Blocks until more output arrives. */
    RemoteCommand.Output next() throws ClusterException, InterruptedException;

    /** Writes to stdin, blocking while the process reads more slowly. Returns false if nothing more can be sent. */
    boolean write(byte[] bytes, int offset, int length) throws ClusterException, InterruptedException;

    /** Closes the process's stdin. */
    void endInput() throws ClusterException, InterruptedException;

    void resize(RemoteCommand.Size size) throws ClusterException, InterruptedException;

    /** Ends the connection, which unblocks any thread that is waiting for output. */
    void cancel();
}
