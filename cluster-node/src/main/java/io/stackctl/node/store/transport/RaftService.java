package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Serves other managers' calls to this manager's Raft node. Calls are dispatched on the thread that receives them, so
 * the entries of one stream stay in order. The caller's certificate has already been checked to be a manager's.
 */
public final class RaftService extends RaftGrpc.RaftImplBase {
    private final String self;
    private final Supplier<Optional<Backend>> backend;

    /**
     * The components that handle calls while the store is running.
     *
     * @param leaders decides which leaders to accept
     * @param votes restates a candidate's request before Raft judges it
     */
    public record Backend(
            RaftServerService node,
            PeerChannels channels,
            SnapshotTransit transit,
            LeaderFilter leaders,
            ElectionRule elections,
            UnaryOperator<RpcRequests.RequestVoteRequest> votes) {}

    /**
     * @param self this peer's name, without the port
     * @param backend empty before startup, after a failure and after shutdown, when callers are told to retry
     */
    public RaftService(String self, Supplier<Optional<Backend>> backend) {
        this.self = self;
        this.backend = backend;
    }

    @Override
    public StreamObserver<RaftRequest> append(StreamObserver<RaftReply> replies) {
        var stream = (ServerCallStreamObserver<RaftReply>) replies;
        stream.disableAutoRequest();
        stream.request(RaftLimits.READ_AHEAD);
        return new Entries(stream);
    }

    @Override
    public void call(RaftRequest request, StreamObserver<RaftReply> replies) {
        try {
            handle(request, reply -> {
                replies.onNext(RaftReply.newBuilder()
                        .setSequence(request.getSequence())
                        .setReadsFormat(ReaderFormat.NEWEST)
                        .setBody(reply.toByteString())
                        .build());
                replies.onCompleted();
            });
        } catch (InvalidProtocolBufferException malformed) {
            replies.onError(parseError(malformed));
        }
    }

    /** One stream of entries. Replies come from several threads as the disk writes complete. */
    private final class Entries implements StreamObserver<RaftRequest> {
        private final ServerCallStreamObserver<RaftReply> replies;
        private long received;
        private boolean ended;

        Entries(ServerCallStreamObserver<RaftReply> replies) {
            this.replies = replies;
        }

        @Override
        public void onNext(RaftRequest request) {
            try {
                handle(request, reply -> reply(request.getSequence(), reply));
                if (++received % RaftLimits.READ_AHEAD == 0) {
                    replies.request(RaftLimits.READ_AHEAD);
                }
            } catch (InvalidProtocolBufferException malformed) {
                end(() -> replies.onError(parseError(malformed)));
            }
        }

        private void reply(long sequence, Message reply) {
            synchronized (this) {
                if (!ended) {
                    replies.onNext(RaftReply.newBuilder()
                            .setSequence(sequence)
                            .setBody(reply.toByteString())
                            .build());
                }
            }
        }

        @Override
        public void onError(Throwable failure) {
            end(() -> {});
        }

        @Override
        public void onCompleted() {
            end(replies::onCompleted);
        }

        private synchronized void end(Runnable finalAction) {
            if (!ended) {
                ended = true;
                finalAction.run();
            }
        }
    }

    private void handle(RaftRequest request, Consumer<Message> replies) throws InvalidProtocolBufferException {
        var call = Call.of(request.getCall());
        if (call.isEmpty()) {
            replies.accept(error(RpcRequests.ErrorResponse.getDefaultInstance(), RaftError.EINVAL, "unknown call"));
            return;
        }
        var raft = backend.get();
        if (!request.getTo().equals(self) || raft.isEmpty()) {
            var text = "this manager (" + self + ") is not " + request.getTo() + ", or is not ready";
            replies.accept(error(call.get().emptyReply(), RaftError.ENOENT, text));
            return;
        }
        if (call.get().isFromLeaderOrCandidate()) {
            var refusal = raft.get()
                    .leaders
                    .refusal(request.getFrom(), () -> call.get().claimedTerm(request.getBody()));
            if (refusal.isPresent()) {
                replies.accept(error(call.get().emptyReply(), RaftError.EPERM, self + " " + refusal.get()));
                return;
            }
        }
        // A transfer skips the pre-vote, so it would depose the leader for an election that this manager cannot win.
        if (call.get() == Call.TIMEOUT_NOW
                && !raft.get().elections.acceptsSupport(request.getFrom(), request.getReadsFormat())) {
            replies.accept(error(call.get().emptyReply(), RaftError.EPERM, self + " cannot lead older managers"));
            return;
        }
        PeerNames.node(request.getFrom())
                .filter(_ -> !request.getAddress().isEmpty())
                .ifPresent(from -> raft.get().channels.recordAddress(from, request.getAddress()));
        var done = new RpcRequestClosure(
                new Reply(replies, request.getFrom()), call.get().emptyReply());
        var reply = dispatch(call.get(), request, raft.get(), done);
        if (reply != null) {
            done.sendResponse(reply);
        }
    }

    private @Nullable Message dispatch(Call call, RaftRequest request, Backend raft, RpcRequestClosure done)
            throws InvalidProtocolBufferException {
        var body = request.getBody();
        return switch (call) {
            case PING -> error(call.emptyReply(), RaftError.SUCCESS, "");
            case APPEND_ENTRIES ->
                raft.node.handleAppendEntriesRequest(RpcRequests.AppendEntriesRequest.parseFrom(body), done);
            case REQUEST_VOTE -> vote(raft.node, raft.votes.apply(RpcRequests.RequestVoteRequest.parseFrom(body)));
            case INSTALL_SNAPSHOT ->
                raft.node.handleInstallSnapshot(RpcRequests.InstallSnapshotRequest.parseFrom(body), done);
            case TIMEOUT_NOW -> raft.node.handleTimeoutNowRequest(RpcRequests.TimeoutNowRequest.parseFrom(body), done);
            case READ_INDEX -> readIndex(raft.node, RpcRequests.ReadIndexRequest.parseFrom(body), done);
            case GET_FILE -> file(raft.transit, RpcRequests.GetFileRequest.parseFrom(body), done);
        };
    }

    private Message vote(RaftServerService raft, RpcRequests.RequestVoteRequest request) {
        var reply = request.getPreVote() ? raft.handlePreVoteRequest(request) : raft.handleRequestVoteRequest(request);
        // Check again that the store is running: a concurrent duplicate of this request may have failed to save the
        // vote, which must then not be granted.
        return backend.get().isPresent()
                ? reply
                : error(Call.REQUEST_VOTE.emptyReply(), RaftError.ENOENT, "this manager (" + self + ") has stopped");
    }

    private static @Nullable Message readIndex(
            RaftServerService raft, RpcRequests.ReadIndexRequest request, RpcRequestClosure done) {
        raft.handleReadIndexRequest(request, new RpcResponseClosureAdapter<>() {
            @Override
            public void run(com.alipay.sofa.jraft.Status status) {
                if (getResponse() != null) {
                    done.sendResponse(getResponse());
                } else {
                    done.run(status);
                }
            }
        });
        return null;
    }

    private Message file(SnapshotTransit transit, RpcRequests.GetFileRequest request, RpcRequestClosure done) {
        var reply = SnapshotChunks.read(request, done);
        if (!(reply instanceof RpcRequests.GetFileResponse file) || file.hasErrorResponse()) {
            return reply;
        }
        return transit.outgoing(request.getFilename(), request.getOffset(), file.getData())
                .<Message>map(chunk -> file.toBuilder().setData(chunk).build())
                .orElseGet(() ->
                        error(Call.GET_FILE.emptyReply(), RaftError.EIO, "the snapshot of " + self + " is damaged"));
    }

    private static Message error(Message reply, RaftError error, String text) {
        return RpcFactoryHelper.responseFactory().newResponse(reply, error, "%s", text);
    }

    private static Throwable parseError(InvalidProtocolBufferException cause) {
        return Status.INVALID_ARGUMENT
                .withDescription("cannot parse the message: " + cause.getMessage())
                .asException();
    }

    /** Sends a reply to a caller. {@code from} is the caller's name, for jraft's log messages. */
    private record Reply(Consumer<Message> replies, String from) implements RpcContext {
        @Override
        public void sendResponse(Object reply) {
            replies.accept((Message) reply);
        }

        /**
         * jraft orders its requests by connection, but here the stream provides the order, so no connection is needed.
         */
        @Override
        public @Nullable Connection getConnection() {
            return null;
        }

        @Override
        public String getRemoteAddress() {
            return from;
        }
    }
}
