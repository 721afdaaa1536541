package io.stackctl.node.control.session;

import io.grpc.stub.StreamObserver;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.LogChunk;
import io.stackctl.wire.proto.LogLine;
import io.stackctl.wire.proto.PublishLogsReply;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Routes log lines from agents to the requests that subscribed to them. A slow subscriber applies backpressure to the
 * agent.
 */
public final class LogBroker {
    /** Receives one node's output for one request. */
    public interface LogSubscriber {
        /** Accepts a line, blocking until there is room. */
        void line(LogLine line) throws InterruptedException;

        /** The node has finished sending, possibly with an error. */
        void ended(Optional<String> problem);

        /** The connection to the node was lost before it had sent everything. */
        void connectionLost();
    }

    private final ConcurrentMap<String, LogSubscriber> subscribers = new ConcurrentHashMap<>();

    public void subscribe(String request, LogSubscriber subscriber) {
        subscribers.put(request, subscriber);
    }

    public void forget(String request) {
        subscribers.remove(request);
    }

    /** A node may only send its own logs. Lines attributed to another node are dropped. */
    private static List<LogLine> callerLines(Caller caller, List<LogLine> lines) {
        return switch (caller) {
            case Caller.Local() -> lines;
            case Caller.Member(var node, var _, var _) ->
                lines.stream()
                        .filter(line -> line.getNodeId().equals(node.value()))
                        .toList();
            case Caller.Client _, Caller.Anonymous _ -> List.of();
        };
    }

    /** Accepts one node's stream of chunks for one request. */
    StreamObserver<LogChunk> publish(StreamObserver<PublishLogsReply> responses, Caller caller) {
        return new StreamObserver<>() {
            private Optional<LogSubscriber> subscriber = Optional.empty();
            private Optional<String> problem = Optional.empty();
            private boolean responded;

            @Override
            public void onNext(LogChunk chunk) {
                subscriber = Optional.ofNullable(subscribers.get(chunk.getRequestId()));
                if (!chunk.getError().isEmpty()) {
                    problem = Optional.of(chunk.getError());
                }
                if (subscriber.isEmpty()) {
                    // The client has disconnected. Respond now, so that the node stops sending.
                    respond();
                    return;
                }
                try {
                    for (var line : callerLines(caller, chunk.getLinesList())) {
                        subscriber.get().line(line);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }

            @Override
            public void onError(Throwable cause) {
                subscriber.ifPresent(LogBroker.LogSubscriber::connectionLost);
            }

            @Override
            public void onCompleted() {
                subscriber.ifPresent(target -> target.ended(problem));
                respond();
            }

            private void respond() {
                if (!responded) {
                    responded = true;
                    responses.onNext(PublishLogsReply.getDefaultInstance());
                    responses.onCompleted();
                }
            }
        };
    }
}
