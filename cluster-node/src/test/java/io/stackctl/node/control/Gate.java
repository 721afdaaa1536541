package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.RequestResult;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Outcome;
import io.stackctl.node.control.loop.Request;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Blocks the control loop in the middle of a turn, so that requests made meanwhile wait for the next turn. */
public final class Gate implements Request<String>, AutoCloseable {
    private static final long LIMIT_SECONDS = 20;

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch opened = new CountDownLatch(1);
    private final CompletableFuture<Outcome<String>> outcome;

    public Gate(ControlLoop loop) throws InterruptedException {
        outcome = loop.submit(this);
        assertThat(entered.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    public void open() {
        opened.countDown();
    }

    /** Opens the gate, and runs the action on the loop's thread once the gate's own transaction is in the log. */
    public void openAfter(Runnable action) {
        var _ = outcome.thenRun(action);
        opened.countDown();
    }

    @Override
    public RequestId id() {
        return new RequestId("gate");
    }

    @Override
    public String reason() {
        return "gate";
    }

    @Override
    public Planned<String> plan(ClusterState state, Context context) {
        entered.countDown();
        try {
            assertThat(opened.await(LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new Planned.Accepted<>(List.of(), _ -> "passed");
    }

    @Override
    public String replyToRetry(RequestResult responded) {
        return "";
    }

    @Override
    public void close() {
        opened.countDown();
    }
}
