package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.reason.TaskActivity;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the warnings about volume problems that a deploy cannot fix. */
class VolumeWarningsTest {
    private static final Map<String, String> NFS = Map.of("type", "nfs", "device", ":/data", "o", "addr=10.0.0.9");

    private final Deploys one = new Deploys("node-a");
    private final Deploys two = new Deploys("node-a", "node-b");

    @Test
    void aVolumeThatExistsWithOtherOptionsIsNamedWithItsNodeUntilTheFileSpecifiesTheSame() {
        running(one, stack(Map.of("o", "size=1m,password=hush")));

        var changed = stack(Map.of("o", "size=2m", "type", "tmpfs"));
        assertThat(one.accepted(changed, Deploys.PLAIN).warnings())
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .startsWith(
                                "volume demo_data already exists on node-a with options that differ from the requested ones (o, type)")
                        .contains("stackctl service rm demo_db", "stackctl volume rm --all demo_data")
                        .doesNotContain("hush"));

        one.deploy(changed);
        assertThat(one.accepted(changed, Deploys.PLAIN).isEmpty()).isTrue();
        assertThat(one.accepted(changed, Deploys.PLAIN).warnings()).hasSize(1);
        assertThat(one.accepted(stack(Map.of("o", "size=1m,password=hush")), Deploys.PLAIN)
                        .warnings())
                .isEmpty();
    }

    @Test
    void aServiceWithDataOnOneDiskThatMayMoveIsNamedOnceForEachChange() {
        var stack = stack(Map.of());
        assertThat(two.accepted(stack, Deploys.PLAIN).warnings())
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .startsWith("service demo_db starts with empty volumes (demo_data) on another node")
                        .contains("--volume-failover=false"));
        running(two, stack);
        assertThat(two.accepted(stack, Deploys.PLAIN).warnings()).isEmpty();
    }

    @Test
    void whereNothingCanGetLostNothingIsReported() {
        assertThat(one.accepted(stack(Map.of()), Deploys.PLAIN).warnings()).isEmpty();
        assertThat(two.accepted(stack(NFS), Deploys.PLAIN).warnings()).isEmpty();

        var global = service(Map.of()).withMode(new Mode.Global());
        assertThat(two.accepted(Specs.stack("demo", global), Deploys.PLAIN).warnings())
                .isEmpty();

        var bound = Specs.constrained(service(Map.of()), "node.hostname==node-b");
        assertThat(two.accepted(Specs.stack("demo", bound), Deploys.PLAIN).warnings())
                .isEmpty();
    }

    private static void running(Deploys deploys, StackSpec stack) {
        deploys.deploy(stack);
        deploys.settle();
        for (var task : deploys.state().tasks().values().toList()) {
            var status = new Status(
                    Phase.RUNNING,
                    Deploys.NOW,
                    TaskActivity.routine("started"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of("container"),
                    Optional.of(Deploys.NOW),
                    List.of(),
                    false,
                    List.of(),
                    new TreeMap<>());
            deploys.change(new Change.PutTask(task.reporting(status)));
        }
    }

    private static StackSpec stack(Map<String, String> options) {
        return Specs.stack("demo", service(options));
    }

    private static ServiceSpec service(Map<String, String> options) {
        var driver = options.isEmpty()
                ? Optional.<MountSpec.Driver>empty()
                : Optional.of(new MountSpec.Driver("", new TreeMap<>(options)));
        var labels = Immutable.sorted(Map.of("com.docker.stack.namespace", "demo"));
        var volume =
                new MountSpec.Volume(Optional.of("demo_data"), "/data", false, false, Optional.empty(), labels, driver);
        return Specs.mounts(Specs.service("demo_db"), volume);
    }
}
