package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cluster.Revision;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.AwaitRevisionRequest;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.DescribeRevisionRequest;
import io.stackctl.wire.proto.DescribeStackRequest;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Queries stack and cluster revisions. Calls behave as in {@link ClusterClient}. */
public final class RevisionClient {
    private final Channel channel;
    private final CommandId command;

    RevisionClient(Channel channel, CommandId command) {
        this.command = command;
        this.channel = channel;
    }

    /** Returns the stack's current spec, including manual changes since the last deploy. */
    public StackSpec describe(String stack) throws ClusterException, InterruptedException {
        var request = DescribeStackRequest.newBuilder().setName(stack).build();
        return Calls.withRetries(
                () -> SpecCodec.fromMessage(control(Limits.CALL_TIMEOUT).describeStack(request)));
    }

    /** Returns the stack's spec as deployed in {@code revision}. */
    public StackSpec describe(String stack, long revision) throws ClusterException, InterruptedException {
        var request = DescribeRevisionRequest.newBuilder()
                .setName(stack)
                .setRevision(revision)
                .build();
        return Calls.withRetries(
                () -> SpecCodec.fromMessage(control(Limits.CALL_TIMEOUT).describeRevision(request)));
    }

    /** Like {@link ClusterClient#plan}, but also checks the published ports, as a real deploy does. */
    public Responses.Preview checkDeploy(Requests.Deploy deploy) throws ClusterException, InterruptedException {
        var request = RequestMessages.deploy(UUID.randomUUID().toString(), command, deploy).toBuilder()
                .setTakesWarnings(true)
                .setCheckPorts(true)
                .build();
        return Calls.withRetries(
                () -> ResponseMessages.preview(control(Limits.DEPLOY_TIMEOUT).planStack(request)));
    }

    /** Waits up to several seconds for a cluster revision newer than {@code known}, and returns the newest revision. */
    public Revision await(Revision known) throws ClusterException, InterruptedException {
        var request = AwaitRevisionRequest.newBuilder().setKnown(known.value()).build();
        return Calls.withRetries(() -> new Revision(
                control(Limits.LONG_POLL_DEADLINE).awaitRevision(request).getRevision()));
    }

    private ControlGrpc.ControlBlockingStub control(Duration deadline) {
        return ControlGrpc.newBlockingStub(channel).withDeadlineAfter(deadline.toMillis(), TimeUnit.MILLISECONDS);
    }
}
