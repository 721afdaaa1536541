package io.stackctl.node.image.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.loop.Request;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageRequestsTest {
    @Test
    void removingAnImageMakesRoomAtTheLimit() {
        var full = ClusterState.EMPTY;
        for (int tag = 0; tag < ImageLimits.MAX_IMAGES; tag++) {
            full = full.with(new Change.PutImage(new StoredImage(
                    "", "app:" + tag, "reference" + tag, List.of(), true, Instant.EPOCH, Optional.empty())));
        }
        var context = new Request.Context(Instant.EPOCH, new RandomIds());
        var push = new ImageRequests.Add(new RequestId("push"), "", "app:new", "new", List.of(), true);
        assertThat(push.plan(full, context)).asString().contains("stackctl image rm");

        var removal = (Request.Planned.Accepted<?>)
                new ImageRequests.Remove(new RequestId("rm"), "", "app:0", false).plan(full, context);

        assertThat(push.plan(full.with(removal.changes()), context)).isInstanceOf(Request.Planned.Accepted.class);
    }
}
