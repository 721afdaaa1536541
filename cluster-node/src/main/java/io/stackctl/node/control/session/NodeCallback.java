package io.stackctl.node.control.session;

import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;

/** Waits for the stream on which a node runs a command, and then receives its events. */
public interface NodeCallback {
    /**
     * Attaches the stream, which delivers messages only when they are requested. Returns false if the command has
     * already ended or has a stream.
     */
    boolean attach(ServerCallStreamObserver<ExecInput> node);

    void output(ExecOutput output);

    /** The stream has become ready for more input. */
    void onReady();

    /** The node has sent its last message. */
    void complete();

    void fail(StatusException failure);
}
