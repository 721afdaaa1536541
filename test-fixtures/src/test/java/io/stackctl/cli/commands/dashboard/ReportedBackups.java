package io.stackctl.cli.commands.dashboard;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.stackctl.cluster.BackupStatus;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.problem.Problems;
import io.stackctl.wire.BackupCodec;
import io.stackctl.wire.ProblemCodec;
import io.stackctl.wire.proto.DescribeBackupsReply;
import java.time.Instant;
import java.util.List;

/** Responds to DescribeBackups and ListProblems with the given statuses, so that a test needs no repository. */
record ReportedBackups(List<BackupStatus> statuses) implements ClientInterceptor {
    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        var call = next.newCall(method, options);
        boolean listsProblems = "ListProblems".equals(method.getBareMethodName());
        if (statuses.isEmpty() || !(listsProblems || "DescribeBackups".equals(method.getBareMethodName()))) {
            return call;
        }
        var reply = DescribeBackupsReply.newBuilder();
        statuses.forEach(status -> reply.addStatuses(BackupCodec.toMessage(status)));
        var state = ClusterState.EMPTY.with(
                statuses.stream().<Change>map(Change.PutBackupStatus::new).toList());
        var response = listsProblems
                ? ProblemCodec.toMessage(Problems.of(state, Instant.now()).active())
                : reply.build();
        return new ForwardingClientCall.SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(
                        new Listener<>() {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                listener.onMessage(method.parseResponse(
                                        response.toByteString().newInput()));
                                listener.onClose(Status.OK, trailers);
                            }
                        },
                        headers);
            }
        };
    }
}
