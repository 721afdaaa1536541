package io.stackctl.cli.commands.files;

import io.stackctl.cli.client.RemoteCommand;
import io.stackctl.cli.client.RemoteCommand.Output;
import io.stackctl.cli.client.connection.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;

/** Adapts a remote command to the streams that the archive library reads and writes. */
final class RemoteStreams {
    private RemoteStreams() {}

    /** Carries a {@link ClusterException} through a library that only propagates I/O exceptions. */
    static final class RemoteFailure extends IOException {
        private static final long serialVersionUID = 1;

        private final ClusterException reason;

        RemoteFailure(ClusterException reason) {
            super(reason.getMessage(), reason);
            this.reason = reason;
        }

        ClusterException reason() {
            return reason;
        }
    }

    /** Thrown when the remote side stops accepting input. Reading the remote command's output reveals the reason. */
    static final class InputClosed extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    static OutputStream input(RemoteCommand remote) {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    if (!remote.write(bytes, offset, length)) {
                        throw new InputClosed();
                    }
                } catch (ClusterException failure) {
                    throw new RemoteFailure(failure);
                } catch (InterruptedException _) {
                    throw interrupted();
                }
            }
        };
    }

    static InputStream output(RemoteCommand remote) {
        return new InputStream() {
            private byte[] chunk = new byte[0];
            private int position;
            private boolean ended;

            @Override
            public int read() throws IOException {
                return fill() ? Byte.toUnsignedInt(chunk[position++]) : -1;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!fill()) {
                    return -1;
                }
                int count = Math.min(length, chunk.length - position);
                System.arraycopy(chunk, position, buffer, offset, count);
                position += count;
                return count;
            }

            private boolean fill() throws IOException {
                try {
                    while (position == chunk.length && !ended) {
                        switch (remote.next()) {
                            case Output.Text(var _, var bytes) -> {
                                chunk = bytes.toArray();
                                position = 0;
                            }
                            case Output.Exited(var _) -> ended = true;
                        }
                    }
                    return position < chunk.length;
                } catch (ClusterException failure) {
                    throw new RemoteFailure(failure);
                } catch (InterruptedException _) {
                    throw interrupted();
                }
            }
        };
    }
}
