package io.stackctl.node.agent.task;

import io.stackctl.fixtures.Await;
import io.stackctl.node.agent.WorkerFixture;
import io.stackctl.node.docker.EngineEvent;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which engine events make the node describe itself again. */
class EngineWatchTest {
    @Test
    void disconnectingAStandaloneContainerSignalsAChange(@TempDir Path directory) {
        try (var bench = new WorkerFixture(directory)) {
            var changes = new AtomicInteger();
            bench.worker.onEngineChange(changes::incrementAndGet);
            bench.follow(WorkerFixture.nodeState(1));

            // The event stream may not be open yet, and opening it signals one change.
            Await.until("a disconnect signals a change", WorkerFixture.LIMIT, () -> {
                bench.engine.emit(new EngineEvent.Disconnected("standalone"));
                return changes.get() > 1;
            });
        }
    }
}
