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

    /** Thrown when the remote side stops accepting input. Its output has the reason. */
    static final class Unwanted extends IOException {
        private static final long serialVersionUID = 1;
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException("interrupted");
    }

    static OutputStream input(RemoteCommand remote) {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int begin, int length) throws IOException {
                try {
                    if (!remote.write(bytes, begin, length)) {
                        throw new Unwanted();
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
            private byte[] piece = new byte[0];
            private int used;
            private boolean over;

            @Override
            public int read() throws IOException {
                return more() ? Byte.toUnsignedInt(piece[used++]) : -1;
            }

            @Override
            public int read(byte[] into, int begin, int length) throws IOException {
                if (length == 0) {
                    return 0;
                }
                if (!more()) {
                    return -1;
                }
                int part = Math.min(length, piece.length - used);
                System.arraycopy(piece, used, into, begin, part);
                used += part;
                return part;
            }

            private boolean more() throws IOException {
                try {
                    while (used == piece.length && !over) {
                        switch (remote.next()) {
                            case Output.Text(var _, var bytes) -> {
                                piece = bytes.toArray();
                                used = 0;
                            }
                            case Output.Ended(var _) -> over = true;
                        }
                    }
                    return used < piece.length;
                } catch (ClusterException failure) {
                    throw new RemoteFailure(failure);
                } catch (InterruptedException _) {
                    throw interrupted();
                }
            }
        };
    }
}
