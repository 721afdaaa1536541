package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import io.stackctl.node.limits.SnapshotLimits;
import io.stackctl.wire.proto.RaftGrpc;
import io.stackctl.wire.proto.RaftReply;
import io.stackctl.wire.proto.RaftRequest;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** One unordered call to a peer, with a deadline. */
final class UnaryCall {
    private final Object request;
    private final SnapshotTransit transit;
    private final ElectionRule elections;

    UnaryCall(Object request, SnapshotTransit transit, ElectionRule elections) {
        this.elections = elections;
        this.request = request;
        this.transit = transit;
    }

    void start(Channel channel, RaftRequest envelope, AppendStream.ReplyCallback waiter, Duration timeout) {
        boolean isChunk = Call.of(request) == Call.GET_FILE;
        // jraft allows 10 s per snapshot chunk, and restarts the snapshot after the third attempt, so chunks get their
        // own deadline instead.
        var deadline = isChunk ? SnapshotLimits.CHUNK_TIMEOUT : timeout;
        var options = CallOptions.DEFAULT.withDeadlineAfter(deadline.toNanos(), TimeUnit.NANOSECONDS);
        // Replies can run on the network thread, because jraft only hands them to its own threads. A snapshot chunk
        // needs the executor, because it is re-encrypted first.
        var call = channel.newCall(RaftGrpc.getCallMethod(), isChunk ? options : options.withExecutor(Runnable::run));
        ClientCalls.asyncUnaryCall(call, envelope, new StreamObserver<>() {
            @Override
            public void onNext(RaftReply reply) {
                if (Call.of(request) == Call.REQUEST_VOTE
                        && !elections.acceptsSupport(envelope.getTo(), reply.getReadsFormat())) {
                    waiter.accept(null, new RemotingException("the vote of an older manager does not count"));
                    return;
                }
                try {
                    waiter.accept(read(reply), null);
                } catch (InvalidProtocolBufferException malformed) {
                    waiter.accept(null, malformed);
                }
            }

            @Override
            public void onError(Throwable failure) {
                boolean timedOut = Status.fromThrowable(failure).getCode() == Status.Code.DEADLINE_EXCEEDED;
                waiter.accept(null, timedOut ? new InvokeTimeoutException(failure) : new RemotingException(failure));
            }

            @Override
            public void onCompleted() {}
        });
    }

    private Message read(RaftReply reply) throws InvalidProtocolBufferException {
        var message = Call.of(request).parseReply(reply.getBody());
        if (request instanceof RpcRequests.GetFileRequest getFile
                && message instanceof RpcRequests.GetFileResponse file
                && !file.hasErrorResponse()) {
            var chunk = transit.incoming(getFile.getFilename(), getFile.getOffset(), file.getData())
                    .orElseThrow(() -> new InvalidProtocolBufferException("invalid snapshot chunk"));
            return file.toBuilder().setData(chunk).build();
        }
        return message;
    }
}
