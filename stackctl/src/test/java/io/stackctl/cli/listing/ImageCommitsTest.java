package io.stackctl.cli.listing;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ImageCommitsTest {
    @Test
    void aSpecThatAppearsAfterAGapInTheHistoryHasNoCommit() {
        var stack = new Stack(
                new StackId("shop"), "shop", List.of(revision(1, 1, 1), revision(3, 1, 2), revision(4, 2, 2)), false);

        assertThat(ImageCommits.of(List.of(stack)).commits())
                .containsOnly(
                        entry(key("web", 1), "commit1"),
                        entry(key("worker", 1), "commit1"),
                        entry(key("web", 2), "commit4"));
    }

    private static SpecKey key(String service, int version) {
        return new SpecKey(new ServiceId(service), new SpecVersion(version));
    }

    private static StackRevision revision(long number, int web, int worker) {
        var services = RevisionServices.of(Map.of("shop_web", key("web", web), "shop_worker", key("worker", worker)));
        return new StackRevision(
                number,
                Instant.EPOCH,
                "",
                "",
                Optional.of("commit" + number),
                Optional.empty(),
                services,
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.SETTLED,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of());
    }
}
