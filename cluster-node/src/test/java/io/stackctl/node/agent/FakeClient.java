package io.stackctl.node.agent;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecOutput;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** The client side of an exec command, driven by the test. */
final class FakeClient implements CommandStream {
    final List<ExecOutput> received = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Optional<ExecInput>> output = new LinkedBlockingQueue<>();
    volatile boolean gone;

    void send(ExecInput.Builder input) {
        output.add(Optional.of(input.build()));
    }

    void go() {
        gone = true;
        output.add(Optional.empty());
    }

    @Override
    public boolean send(ExecOutput output) {
        received.add(output);
        return !gone;
    }

    @Override
    public Optional<ExecInput> receive() throws InterruptedException {
        return output.take();
    }

    @Override
    public void finish() {
        output.add(Optional.empty());
    }

    @Override
    public void close() {
        output.add(Optional.empty());
    }
}
