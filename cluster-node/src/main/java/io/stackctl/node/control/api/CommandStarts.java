package io.stackctl.node.control.api;

import io.grpc.StatusException;
import io.stackctl.cluster.CommandStart;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.wire.CommandOrderCodec;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.CommandStartMessage;

/** Issues the starts of commands in increasing order, without a write to the log. */
final class CommandStarts {
    private final Publisher publisher;
    private final ControlLoop loop;
    private long count;

    CommandStarts(Publisher publisher, ControlLoop loop) {
        this.publisher = publisher;
        this.loop = loop;
    }

    /** Fails unless this manager is the leader. */
    synchronized CommandStart next() throws StatusException {
        long term = loop.leaderTerm().orElseThrow(Replies::noLeader);
        return new CommandStart(publisher.state().revision(), term, ++count);
    }

    /** Returns the start that a request reports, or else the present. A start in the future would block later deploys, so it is not trusted. */
    CommandStart of(boolean isReported, CommandStartMessage message) throws StatusException, DecodeException {
        CommandStart now = next();
        CommandStart reported = isReported ? CommandOrderCodec.fromMessage(message) : now;
        return reported.isBefore(now) ? reported : now;
    }
}
