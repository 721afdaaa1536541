package io.stackctl.node.agent;

import static io.stackctl.fixtures.AssignmentBuilder.task;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.Phase;
import io.stackctl.fixtures.Await;
import io.stackctl.node.limits.AgentLimits;
import io.stackctl.spec.project.RunAttachment;
import io.stackctl.wire.proto.ExecEndOfInput;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import io.stackctl.wire.proto.ExecRequest;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.TerminalSizeMessage;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Relays an exec command between an engine and a client of the managers. */
class TaskCommandsTest {
    @TempDir
    private Path directory;

    private final FakeManager manager = new FakeManager();
    private WorkerFixture bench;
    private TaskCommands commands;

    @BeforeEach
    void runTask() {
        bench = new WorkerFixture(directory);
        commands = new TaskCommands(manager, bench.worker, bench.engine, bench.worker.processes());
        bench.follow(nodeState(1).with(task("t1")));
        bench.await("t1", Phase.RUNNING);
    }

    @AfterEach
    void stop() {
        commands.cancelAll();
        bench.close();
    }

    @Test
    void inputReachesTheCommandAndItsOutputAndCodeComeBack() {
        start("t1");
        manager.client.send(ExecInput.newBuilder().setInput(ByteString.copyFromUtf8("hello")));
        manager.client.send(ExecInput.newBuilder()
                .setSize(TerminalSizeMessage.newBuilder().setRows(40).setColumns(100)));
        manager.client.send(ExecInput.newBuilder().setEnd(ExecEndOfInput.getDefaultInstance()));
        assertThat(received(4))
                .containsExactly(
                        ExecOutput.newBuilder().setRequestId("r1").build(),
                        ExecOutput.newBuilder()
                                .setOutput(ByteString.copyFromUtf8("hello"))
                                .build(),
                        ExecOutput.newBuilder()
                                .setErrorOutput(ByteString.copyFrom(new byte[] {40, 100}))
                                .build(),
                        ExecOutput.newBuilder().setExitCode(7).build());
        assertThat(bench.hungUp).isEmpty();
    }

    @Test
    void aCommandWhoseClientIsGoneIsHungUpOn() {
        start("t1");
        manager.client.send(ExecInput.newBuilder().setInput(ByteString.copyFromUtf8("hello")));
        received(2);
        manager.client.go();
        Await.until("the command receives a hangup", WorkerFixture.LIMIT, () -> !bench.hungUp.isEmpty());
        assertThat(bench.hungUp).allSatisfy(reported -> assertThat(reported).endsWith(" 4711"));
    }

    @Test
    void aTaskThatIsNotHereIsReported() {
        start("other");
        assertThat(received(2).getLast().getRefused()).isEqualTo("task other is no longer on this node");
    }

    @Test
    void aRunStartsOnlyOnceItsClientIsAttached() {
        bench.follow(nodeState(2).with(task("once").attached(RunAttachment.OUTPUT)));
        bench.awaitMessage("once", "to attach");
        assertThat(bench.engine.starts("once")).isZero();

        var request = ExecRequest.newBuilder().setId("r1");
        request.getStartBuilder().setTaskId("once").getRunBuilder();
        commands.start(request.build());
        bench.await("once", Phase.RUNNING);
        assertThat(received(3).getLast().hasInputConsumed()).isTrue();
    }

    @Test
    void aRunWhoseClientNeverAttachesFailsWithoutStarting() {
        var once = task("once").attached(RunAttachment.OUTPUT);
        bench.follow(nodeState(2).with(once));
        bench.awaitMessage("once", "to attach");
        bench.clock.pass(AgentLimits.RUN_CLIENT_TIMEOUT);
        // A changed assignment wakes the runner, whose timer does not follow the test's clock.
        bench.follow(nodeState(3).with(once.label("changed", "")));
        assertThat(bench.await("once", Phase.FAILED).error().orElseThrow()).contains("did not attach");
        assertThat(bench.engine.starts("once")).isZero();
    }

    private void start(String task) {
        commands.start(ExecRequest.newBuilder()
                .setId("r1")
                .setStart(
                        ExecStart.newBuilder().setTaskId(task).addCommand("cat").setInput(true))
                .build());
    }

    private List<ExecOutput> received(int count) {
        Await.until(count + " messages", WorkerFixture.LIMIT, () -> manager.client.received.size() >= count);
        return manager.client.received;
    }
}
