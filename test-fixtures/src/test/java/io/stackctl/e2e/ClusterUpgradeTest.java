package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Container;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades a cluster one node at a time, while its services are under load. */
@Tag("cluster")
@Tag("exclusive")
class ClusterUpgradeTest {
    private static final long SOME = 1_000;

    /** The first hosts are the managers. */
    @ParameterizedTest(name = "{0} managers, in the order {1}")
    @CsvSource({"1, 1 2 3", "3, 2 3 1"})
    void thePreviousReleaseIsUpgradedUnderLoadWithoutRestartingAContainer(int managers, String order)
            throws IOException {
        var former = FormerBuild.of(FormerBuild.PREVIOUS);
        try (var cluster = LabCluster.found(Lab.start(3), managers, former)) {
            var paths = new ClusterConnectivity(cluster);
            paths.place(cluster.leader());
            try (var load = new ClusterLoad(cluster, 3, cluster.members(), cluster.members())) {
                var before = containers(cluster);
                long refused = 0;
                for (var number : order.split(" ", -1)) {
                    var member = cluster.member(Integer.parseInt(number));
                    assertThat(failed(load.counts(member)))
                            .as(
                                    "failures during upgrades of other nodes: %s",
                                    load.counts(member).stream()
                                            .map(Load.Counts::failures)
                                            .toList())
                            .isZero();
                    load.pause(member);
                    member.upgrade();
                    load.resume(member);
                    refused += refusedAtFirst(load, member);
                    cluster.awaitWhole();
                }
                paths.await(cluster.leader());
                long responded = load.responded();
                Await.until("more requests", LabCluster.LIMIT, () -> load.responded() >= responded + SOME);
                assertThat(containers(cluster)).isEqualTo(before);
                var counts = load.end();
                assertThat(counts.failed()).as("%s", counts.failures()).isEqualTo(refused);
            } catch (RuntimeException | Error failure) {
                cluster.keepLogs("upgrade");
                throw failure;
            }
        }
    }

    /** Waits until the node serves a series of requests without a failure. Clients of other nodes are unaffected. */
    private static long refusedAtFirst(ClusterLoad load, Member member) {
        return Await.value(member.name() + " serves requests again", LabCluster.LIMIT, () -> {
            var begun = load.counts(member);
            Await.until("more requests to " + member.name(), LabCluster.LIMIT, () -> {
                var now = load.counts(member);
                return IntStream.range(0, now.size())
                        .allMatch(
                                path -> now.get(path).good() >= begun.get(path).good() + SOME);
            });
            return failed(load.counts(member)) == failed(begun) ? Optional.of(failed(begun)) : Optional.empty();
        });
    }

    private static long failed(List<Load.Counts> paths) {
        return paths.stream().mapToLong(Load.Counts::failed).sum();
    }

    private static Set<String> containers(LabCluster cluster) {
        return cluster.members().stream()
                .flatMap(member -> member.host().engine().containers().stream())
                .map(Container::getId)
                .collect(Collectors.toSet());
    }
}
