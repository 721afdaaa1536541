package io.stackctl.node.control.session;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.trust.Caller;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Matches the stream that a node opens to run a command, such as {@code exec}, with the client that requested the
 * command.
 */
public final class CommandBroker {
    private final ConcurrentMap<String, PendingCommand> pendingCommands = new ConcurrentHashMap<>();

    /**
     * A command for which the node has not opened its stream yet.
     *
     * @param node the only node that may open the stream
     * @param image the image that the node may download while the command runs
     */
    private record PendingCommand(NodeId node, NodeCallback callback, Optional<String> image) {}

    public void expect(String request, NodeId node, NodeCallback callback) {
        expect(request, node, callback, Optional.empty());
    }

    public void expect(String request, NodeId node, NodeCallback callback, Optional<String> image) {
        pendingCommands.put(request, new PendingCommand(node, callback, image));
    }

    /** Whether a command in progress asks the node to get the image. */
    public boolean isPrefetching(NodeId node, String image) {
        return pendingCommands.values().stream()
                .anyMatch(command ->
                        command.node().equals(node) && command.image().equals(Optional.of(image)));
    }

    public void forget(String request) {
        pendingCommands.remove(request);
    }

    /** The number of commands in progress. */
    public int size() {
        return pendingCommands.size();
    }

    /** Accepts one node's stream for one command. */
    StreamObserver<ExecOutput> publish(ServerCallStreamObserver<ExecInput> node, Caller caller) {
        return new NodeStream(node, caller);
    }

    private final class NodeStream implements StreamObserver<ExecOutput> {
        private final ServerCallStreamObserver<ExecInput> node;
        private final Caller caller;
        private volatile Optional<NodeCallback> callback = Optional.empty();

        NodeStream(ServerCallStreamObserver<ExecInput> node, Caller caller) {
            this.node = node;
            this.caller = caller;
            node.disableAutoRequest();
            node.setOnReadyHandler(() -> callback.ifPresent(NodeCallback::onReady));
            node.setOnCancelHandler(this::connectionLost);
            node.request(1);
        }

        @Override
        public void onNext(ExecOutput output) {
            if (callback.isPresent()) {
                callback.get().output(output);
                return;
            }
            callback = Optional.ofNullable(pendingCommands.get(output.getRequestId()))
                    .filter(pending -> isCaller(pending.node()))
                    .map(PendingCommand::callback);
            if (!callback.map(pending -> pending.attach(node)).orElse(false)) {
                callback = Optional.empty();
                node.onError(Status.NOT_FOUND
                        .withDescription("no client is waiting for this command")
                        .asException());
            }
        }

        private boolean isCaller(NodeId expectedNode) {
            return switch (caller) {
                case Caller.Local() -> true;
                case Caller.Member(var member, var _, var _) -> member.equals(expectedNode);
                case Caller.Client _, Caller.Anonymous _ -> false;
            };
        }

        private void connectionLost() {
            callback.ifPresent(pending -> pending.fail(Status.UNAVAILABLE
                    .withDescription("lost the connection to the node; the command was asked to stop")
                    .asException()));
        }

        @Override
        public void onError(Throwable cause) {
            connectionLost();
        }

        @Override
        public void onCompleted() {
            callback.ifPresent(NodeCallback::complete);
        }
    }
}
