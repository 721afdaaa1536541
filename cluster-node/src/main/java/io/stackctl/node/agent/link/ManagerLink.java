package io.stackctl.node.agent.link;

import io.grpc.Channel;
import io.grpc.Status;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.ManagerMessage;
import io.stackctl.wire.proto.MembershipUpdate;
import java.util.Optional;
import java.util.function.Supplier;

/** An agent's connection to a manager. */
public interface ManagerLink {
    /** Opens a session with any manager. This may succeed before the manager is reached. */
    Session open() throws LinkBroken;

    /** Opens a stream for the lines of one log request. */
    LogSink publishLogs() throws LinkBroken;

    /** Opens a stream for one command in a container. */
    CommandStream openCommand() throws LinkBroken;

    /** Supplies the channel to the current manager, for downloading images; empty if the link has none. */
    default Optional<Supplier<Channel>> channel() {
        return Optional.empty();
    }

    /** An open session. One thread sends, another receives. */
    interface Session extends AutoCloseable {
        void send(AgentMessage message) throws LinkBroken, InterruptedException;

        /** Waits for the next message; empty if the manager closed the session. */
        Optional<ManagerMessage> receive() throws LinkBroken, InterruptedException;

        /** Receives the node's role and the managers' addresses from the manager. */
        default void membershipReceived(MembershipUpdate membership) {}

        /** Reports that this manager's state is outdated, so that another manager is tried. */
        default void markOutdated() {}

        /** Closes the sending side. */
        void finish();

        /** Closes the session immediately. May be called from any thread. */
        @Override
        void close();
    }

    /** Accepts log lines, and blocks while the manager cannot keep up. */
    interface LogSink extends AutoCloseable {
        /** Returns false if the receiver has closed the stream. */
        boolean send(LogChunk chunk) throws LinkBroken, InterruptedException;

        /** Closes the sending side and waits until the manager has received everything. */
        void finish() throws LinkBroken, InterruptedException;

        @Override
        void close();
    }

    /**
     * The stream between a command and its client. One thread sends and another receives; each blocks while the other
     * side cannot keep up.
     */
    interface CommandStream extends AutoCloseable {
        /** Returns false if the receiver has closed the stream. */
        boolean send(ExecOutput output) throws LinkBroken, InterruptedException;

        /** Waits for more input; empty if the client has disconnected. */
        Optional<ExecInput> receive() throws LinkBroken, InterruptedException;

        /** Closes the sending side. */
        void finish();

        @Override
        void close();
    }

    /** Thrown when the manager is unreachable or rejects the node. The message gives the reason. */
    final class LinkBroken extends Exception {
        private static final long serialVersionUID = 1;

        /** Why the link broke, if the agent itself ended it. */
        public enum Kind {
            OTHER_CLUSTER,
            OUTDATED_MANAGER,
            CLUSTER_TOO_OLD,
            OTHER
        }

        private final Kind kind;

        /** 0 if the node was not removed. */
        private final long removalPrecedence;

        public LinkBroken(String message, Throwable cause) {
            this(message, cause, Optional.empty());
        }

        LinkBroken(String message, Throwable cause, Optional<Long> removalPrecedence) {
            super(message, cause);
            this.kind = Kind.OTHER;
            this.removalPrecedence = removalPrecedence.orElse(0L);
        }

        public LinkBroken(String message) {
            this(Kind.OTHER, message);
        }

        public LinkBroken(Kind kind, String message) {
            super(message);
            this.kind = kind;
            this.removalPrecedence = 0;
        }

        public Kind kind() {
            return kind;
        }

        /** The status with which the call failed; {@code UNKNOWN} if there is none. */
        public Status.Code code() {
            return Status.fromThrowable(this).getCode();
        }

        /**
         * The precedence (rank by recency) of the cluster state in which the node was removed from the cluster; empty
         * for any other failure.
         */
        public Optional<Long> removalPrecedence() {
            return removalPrecedence == 0 ? Optional.empty() : Optional.of(removalPrecedence);
        }
    }
}
