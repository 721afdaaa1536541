package io.stackctl.node.store.transport;

import com.alipay.sofa.jraft.rpc.RpcRequests;
import com.alipay.sofa.jraft.rpc.RpcResponseFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.stackctl.wire.proto.RaftCall;
import java.util.Arrays;
import java.util.Optional;

/** The calls between Raft peers and their jraft message types. jraft's other calls are not served. */
enum Call {
    PING(RaftCall.RAFT_CALL_PING, RpcRequests.PingRequest.class, RpcRequests.ErrorResponse.getDefaultInstance()),
    APPEND_ENTRIES(
            RaftCall.RAFT_CALL_APPEND_ENTRIES,
            RpcRequests.AppendEntriesRequest.class,
            RpcRequests.AppendEntriesResponse.getDefaultInstance()),
    REQUEST_VOTE(
            RaftCall.RAFT_CALL_REQUEST_VOTE,
            RpcRequests.RequestVoteRequest.class,
            RpcRequests.RequestVoteResponse.getDefaultInstance()),
    INSTALL_SNAPSHOT(
            RaftCall.RAFT_CALL_INSTALL_SNAPSHOT,
            RpcRequests.InstallSnapshotRequest.class,
            RpcRequests.InstallSnapshotResponse.getDefaultInstance()),
    GET_FILE(
            RaftCall.RAFT_CALL_GET_FILE,
            RpcRequests.GetFileRequest.class,
            RpcRequests.GetFileResponse.getDefaultInstance()),
    TIMEOUT_NOW(
            RaftCall.RAFT_CALL_TIMEOUT_NOW,
            RpcRequests.TimeoutNowRequest.class,
            RpcRequests.TimeoutNowResponse.getDefaultInstance()),
    READ_INDEX(
            RaftCall.RAFT_CALL_READ_INDEX,
            RpcRequests.ReadIndexRequest.class,
            RpcRequests.ReadIndexResponse.getDefaultInstance());

    private final RaftCall number;
    private final Class<? extends Message> request;
    private final Message reply;

    Call(RaftCall number, Class<? extends Message> request, Message reply) {
        this.number = number;
        this.request = request;
        this.reply = reply;
    }

    /** Returns empty for an unknown call, which a newer manager may send. */
    static Optional<Call> of(RaftCall number) {
        return Arrays.stream(values()).filter(call -> call.number == number).findFirst();
    }

    static Call of(Object request) {
        return Arrays.stream(values())
                .filter(call -> call.request.isInstance(request))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unsupported Raft request: " + request.getClass()));
    }

    /** Whether the request must be sent in order: entries, and the empty probes that find the end of a peer's log. */
    static boolean isOrdered(Object request) {
        return request instanceof RpcRequests.AppendEntriesRequest append
                && (append.getEntriesCount() > 0 || append.hasData());
    }

    /** Whether queuing the request behind entries and snapshots could cost leadership or time out a client. */
    static boolean isUrgent(Object request) {
        return switch (of(request)) {
            case APPEND_ENTRIES -> !isOrdered(request);
            case REQUEST_VOTE, TIMEOUT_NOW, PING, READ_INDEX -> true;
            case INSTALL_SNAPSHOT, GET_FILE -> false;
        };
    }

    /** Whether the call comes from a leader or a candidate. */
    boolean isFromLeaderOrCandidate() {
        return switch (this) {
            case APPEND_ENTRIES, REQUEST_VOTE, INSTALL_SNAPSHOT, TIMEOUT_NOW -> true;
            case PING, GET_FILE, READ_INDEX -> false;
        };
    }

    /** Returns the term in which the caller claims to be the leader. */
    long claimedTerm(ByteString body) throws InvalidProtocolBufferException {
        return switch (this) {
            case APPEND_ENTRIES ->
                RpcRequests.AppendEntriesRequest.parseFrom(body).getTerm();
            case INSTALL_SNAPSHOT ->
                RpcRequests.InstallSnapshotRequest.parseFrom(body).getTerm();
            case REQUEST_VOTE, TIMEOUT_NOW, PING, GET_FILE, READ_INDEX -> LeaderFilter.Claim.NONE;
        };
    }

    RaftCall number() {
        return number;
    }

    /** Returns the empty reply in which errors are sent. */
    Message emptyReply() {
        return reply;
    }

    /** Parses a peer's reply. An error reply lacks all other fields, even required ones. */
    Message parseReply(ByteString body) throws InvalidProtocolBufferException {
        var message = reply.getParserForType().parsePartialFrom(body);
        if (!message.isInitialized() && !isError(message)) {
            throw new InvalidProtocolBufferException("a reply to " + this + " is missing required fields");
        }
        return message;
    }

    private static boolean isError(Message message) {
        var error = message.getDescriptorForType().findFieldByNumber(RpcResponseFactory.ERROR_RESPONSE_NUM);
        return error != null && message.hasField(error);
    }
}
