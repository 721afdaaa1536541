package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.FreePorts;
import io.stackctl.fixtures.engine.TestImages;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** No request fails while a service changes. {@code docs/benchmarks/run requests} runs a longer version. */
@Tag("e2e")
@Tag("exclusive")
class LoadTest {
    private static final int REQUESTS = 1_000;

    @RegisterExtension
    static final SharedNode SHARED = new SharedNode();

    @TempDir
    static Path root;

    @Test
    void noRequestFailsInAStopFirstUpdateAStartFirstRollbackAndWhileItIsScaled() throws Exception {
        var images = List.of(TestImages.POLITE, TestImages.POLITE_2);
        var shape = new LoadStack.Shape(FreePorts.next(), 2, 1, images);
        var stack = new LoadStack(SHARED.host(), root, "load", shape);
        stack.update(LoadStack.Order.STOP_FIRST);
        stack.rollback();
        stack.scale(1);
        stack.scale(2);
        Await.until("enough requests were sent", LabCluster.LIMIT, () -> stack.responded() > REQUESTS);
        var counts = stack.end();
        assertThat(counts.failures())
                .as("failures beside %s successful requests", counts.good())
                .isEmpty();
        assertThat(counts.good()).isGreaterThan(REQUESTS);
    }
}
