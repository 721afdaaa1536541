package io.stackctl.node.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.wire.proto.ControlGrpc;
import io.stackctl.wire.proto.ControlGrpc.ControlBlockingStub;
import io.stackctl.wire.proto.DescribeClusterRequest;
import io.stackctl.wire.proto.UpdateClusterRequest;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * A client that uses a cluster setting as its register. It calls random managers with random deadlines, and retries
 * each write with the same request ID until it gets a response.
 */
final class RegisterClient implements Runnable {
    /** A write that got a response. */
    record Written(UpdateClusterRequest message, long began, long ended, long revision) {
        RequestId request() {
            return new RequestId(message.getRequestId());
        }

        String value() {
            return Integer.toString(message.getTaskHistory());
        }
    }

    /** The status codes after which a client may retry. */
    private static final Set<Status.Code> PASSING =
            EnumSet.of(Status.Code.UNAVAILABLE, Status.Code.ABORTED, Status.Code.DEADLINE_EXCEEDED);

    private static final int TIMEOUT_MILLIS = 1_500;
    private static final int WRITES_MOST = 1_000_000;

    private final RaftGroup group;
    private final int number;
    private final History history;
    private final Random random;
    private final AtomicBoolean over;
    private final PeerChannels paths;
    private final List<Written> written = new CopyOnWriteArrayList<>();

    RegisterClient(RaftGroup group, int number, History history, Random random, AtomicBoolean over) {
        this.group = group;
        this.number = number;
        this.history = history;
        this.random = random;
        this.over = over;
        this.paths = group.network.from(new NodeId("client-" + number));
    }

    List<Written> written() {
        return List.copyOf(written);
    }

    @Override
    public void run() {
        while (!over.get()) {
            switch (random.nextInt(5)) {
                case 0, 1 -> write();
                case 2, 3 -> read();
                default -> retry();
            }
        }
    }

    private void write() {
        int value = (number + 1) * WRITES_MOST + written.size();
        var message = UpdateClusterRequest.newBuilder()
                .setRequestId("write-" + value)
                .setTaskHistory(value)
                .build();
        long began = history.tick();
        long revision = respond(message);
        written.add(new Written(message, began, history.tick(), revision));
    }

    private void read() {
        long began = history.tick();
        attempt(control -> control.describeCluster(DescribeClusterRequest.getDefaultInstance()))
                .ifPresent(cluster -> history.add(new History.Read(
                        began,
                        history.tick(),
                        Journal.end(cluster.getRevision()),
                        Optional.of(cluster.getTaskHistory())
                                .filter(value -> value != ClusterBootstrap.TASK_HISTORY)
                                .map(String::valueOf))));
    }

    /**
     * Repeats a request as if its response was lost. The client must get the original response, and nothing may change.
     */
    private void retry() {
        if (!written.isEmpty()) {
            var old = written.get(random.nextInt(written.size()));
            assertThat(respond(old.message))
                    .as("the second response to " + old.request())
                    .isEqualTo(old.revision);
        }
    }

    private long respond(UpdateClusterRequest message) {
        while (true) {
            var reply = attempt(control -> control.updateCluster(message));
            if (reply.isPresent()) {
                return reply.get().getRevision();
            }
        }
    }

    private <R> Optional<R> attempt(Function<ControlBlockingStub, R> call) {
        var members = group.members();
        var manager = members.get(random.nextInt(members.size())).peer().node();
        var channel = paths.channelTo(manager).orElseThrow();
        channel.resetConnectBackoff();
        int timeout = 1 + random.nextInt(TIMEOUT_MILLIS);
        try {
            return Optional.of(call.apply(ControlGrpc.newBlockingStub((io.grpc.Channel) channel)
                    .withDeadlineAfter(timeout, TimeUnit.MILLISECONDS)));
        } catch (StatusRuntimeException failed) {
            if (!PASSING.contains(failed.getStatus().getCode())) {
                throw failed;
            }
            return Optional.empty();
        }
    }
}
