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
    final List<ExecOutput> heard = new CopyOnWriteArrayList<>();
    private final BlockingQueue<Optional<ExecInput>> said = new LinkedBlockingQueue<>();
    volatile boolean gone;

    void say(ExecInput.Builder input) {
        said.add(Optional.of(input.build()));
    }

    void go() {
        gone = true;
        said.add(Optional.empty());
    }

    @Override
    public boolean send(ExecOutput output) {
        heard.add(output);
        return !gone;
    }

    @Override
    public Optional<ExecInput> receive() throws InterruptedException {
        return said.take();
    }

    @Override
    public void finish() {
        said.add(Optional.empty());
    }

    @Override
    public void close() {
        said.add(Optional.empty());
    }
}
