package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.docker.image.ImageUsers;
import io.stackctl.node.image.manager.RetainedImages;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Which images the managers tell a node to keep when it frees disk space. */
class RetainedImagesTest {
    private final FaultFreeCluster cluster = FaultFreeCluster.ofTwoNodes(7);

    private List<String> retained(String pulled) {
        return RetainedImages.find(cluster.world().state, Set.of(ImageUsers.repository(pulled)));
    }

    @Test
    void theImagesOfEarlierRevisionsAreKeptUntilTheStackIsRemoved() {
        var images = List.of("good:1", "good:2", "good:3");
        for (var image : images) {
            // Without tasks, only its revision refers to the first image.
            cluster.requests()
                    .deploy(SpecBuilder.service("web").replicas(0).image(image).build());
            cluster.requests().deployed();
            cluster.world().settle(Duration.ofMinutes(1));
        }
        assertThat(retained("docker.io/library/good:1")).containsExactlyInAnyOrderElementsOf(images);
        assertThat(retained("other:1")).isEmpty();

        cluster.requests().removeStack();
        cluster.world().settle(Duration.ofMinutes(1));
        assertThat(retained("good:1")).isEmpty();
    }
}
