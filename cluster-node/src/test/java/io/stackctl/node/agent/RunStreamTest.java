package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.node.FakeContainerOperations;
import io.stackctl.node.agent.link.ManagerLink;
import io.stackctl.node.agent.stream.RunStream;
import io.stackctl.node.docker.ContainerCommand;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecStart;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A one-off command that echoes its input, while its client comes and goes. */
class RunStreamTest {
    private final List<String> actions = new CopyOnWriteArrayList<>();
    private final ContainerCommand command;
    private RunStream stream = new RunStream(Duration.ZERO, () -> {});

    RunStreamTest() throws RuntimeFailure {
        command = new FakeContainerOperations("id", () -> true).attachBeforeStart(true);
    }

    private void begin(Duration reconnectTimeout) {
        stream = new RunStream(reconnectTimeout, () -> {});
        stream.begin(command, new RunStream.Container() {
            @Override
            public void signal(String name) {
                actions.add(name);
            }

            @Override
            public void stop() {
                actions.add("stop");
            }
        });
    }

    @AfterEach
    void close() {
        command.close();
    }

    private FakeClient connect(long outputReceived) {
        var client = new FakeClient();
        var start = ExecStart.newBuilder();
        start.getRunBuilder().setOutputReceived(outputReceived);
        Thread.ofVirtual().start(() -> {
            try (client) {
                stream.serve(start.build(), client);
            } catch (RuntimeFailure _) {
                actions.add("refused");
            } catch (ManagerLink.LinkBroken | InterruptedException _) {
                client.go();
            }
        });
        return client;
    }

    private static ExecInput.Builder input(long sequence, String text) {
        return ExecInput.newBuilder().setSequence(sequence).setInput(ByteString.copyFromUtf8(text));
    }

    private static String output(FakeClient client) {
        return client.received.stream()
                .map(message -> message.getOutput().toStringUtf8())
                .collect(Collectors.joining());
    }

    @Test
    void aNewConnectionRepeatsLostOutputButNoInputOrSignal() throws Exception {
        begin(Duration.ofHours(1));
        var sent = List.of(ExecInput.newBuilder().setSequence(1).setSignal("USR1"), input(2, "a"), input(3, "b"));
        FakeClient first = connect(0);
        sent.forEach(first::send);
        Await.until("the input is echoed", () -> output(first).equals("ab"));

        FakeClient second = connect(2);
        sent.forEach(second::send);
        second.send(input(4, "c"));
        Await.until("the new input is echoed", () -> output(second).endsWith("c"));
        assertThat(output(second)).isEqualTo("bc");
        assertThat(actions).containsExactly("USR1");
    }

    @Test
    void aCommandWithAPartOfItsInputIsStoppedWithoutSeeingAnEnd() throws Exception {
        begin(Duration.ZERO);
        FakeClient client = connect(0);
        client.send(input(1, "delete from orders"));
        Await.until("the input is echoed", () -> !output(client).isEmpty());
        client.go();
        Await.until("the container is stopped", () -> actions.contains("stop"));
        assertThat(command.process()).isPresent();
        connect(0);
        Await.until("a late client is refused", () -> actions.contains("refused"));
    }

    @Test
    void aStoppingDaemonKillsOnlyACommandWithAPartOfItsInput() throws Exception {
        begin(Duration.ofHours(1));
        FakeClient client = connect(0);
        stream.killIfInputIsPartial();
        assertThat(actions).isEmpty();

        client.send(input(1, "delete from orders"));
        Await.until("the input is echoed", () -> !output(client).isEmpty());
        stream.killIfInputIsPartial();
        assertThat(actions).containsExactly("KILL");
    }

    @Test
    void aCommandThatGotNoInputFinishesWithoutItsClient() throws Exception {
        begin(Duration.ZERO);
        connect(0).go();
        Await.until("stdin is closed", () -> command.process().isEmpty());
        assertThat(actions).isEmpty();
    }

    @Test
    void aClientThatSkipsInputIsDisconnected() throws Exception {
        begin(Duration.ofHours(1));
        FakeClient client = connect(0);
        client.send(input(2, "b"));
        Await.until("the connection ends", () -> client.gone);
        assertThat(output(client)).isEmpty();
    }
}
