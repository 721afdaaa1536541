package io.stackctl.node.agent;

import static io.stackctl.node.agent.WorkerFixture.LIMIT;
import static io.stackctl.node.agent.WorkerFixture.nodeState;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Revision;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks what is on a node's disk once the node has confirmed a revision. */
@Tag("slow")
class DesiredStateApplierTest {
    private final List<Revision> confirmed = new CopyOnWriteArrayList<>();
    private final Path file;
    private final Path journal;
    private final WorkerFixture bench;
    private final DesiredStateApplier follower;

    DesiredStateApplierTest(@TempDir Path directory) {
        file = directory.resolve("assignment");
        journal = directory.resolve("assignment.changes");
        bench = new WorkerFixture(directory.resolve("secrets"));
        follower = new DesiredStateApplier(bench.worker, bench.reporter, _ -> {}, new LocalState(file), confirmed::add);
        follower.start();
    }

    @AfterEach
    void close() {
        follower.close();
        bench.close();
    }

    private void follow(long... revisions) {
        for (long revision : revisions) {
            follower.apply(nodeState(revision).build());
            Await.until("the revision is confirmed", LIMIT, () -> confirmed.contains(new Revision(revision)));
        }
    }

    private long kept() throws IOException {
        return new LocalState(file)
                .read(WorkerFixture.NODE)
                .orElseThrow()
                .nodeState()
                .revision()
                .value();
    }

    @Test
    void whatIsConfirmedIsKept() throws IOException {
        for (long revision = 1; revision <= 20; revision++) {
            follow(revision);
            assertThat(kept()).isEqualTo(revision);
        }
    }

    @Test
    void aNodeAtRestHasNoJournal() throws IOException {
        follow(1, 2);

        Await.until("the journal is gone", LIMIT, () -> !Files.exists(journal));

        assertThat(kept()).isEqualTo(2);
    }

    /** An older version may be the next to start. */
    @Test
    void aDaemonThatStopsLeavesNoJournal() throws IOException {
        follow(1, 2);

        follower.close();

        assertThat(journal).doesNotExist();
        assertThat(kept()).isEqualTo(2);
    }
}
