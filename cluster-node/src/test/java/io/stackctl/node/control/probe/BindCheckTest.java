package io.stackctl.node.control.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.agent.probe.HostProber;
import io.stackctl.node.control.loop.RequestError;
import io.stackctl.node.dataplane.rules.FirewallFaults;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Placement;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.wire.proto.HostQuery;
import io.stackctl.wire.proto.HostReport;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node {@code one} has {@code /a}, node {@code two} has {@code /b}. */
class BindCheckTest {
    private static final Map<String, String> PATHS = Map.of("one", "/a", "two", "/b");

    private final HostSurvey survey = new HostSurvey(this::respond);
    private ClusterState state = ClusterState.EMPTY.with(node("one")).with(node("two"));

    @Test
    void aSourceThatNoEligibleNodeHasIsRefused() throws Exception {
        var refusal = check(binding("/c")).refusal().orElseThrow();
        assertThat(refusal.kind()).isEqualTo(RequestError.Kind.CANNOT_BE_PLACED);
        assertThat(check(binding("/c")).missingOnAllNodes())
                .containsExactly("service web: bind source /c does not exist on one, two");
        assertThat(check(binding("/a", "/b")).refusal()).as("no node has both").isPresent();
        assertThat(check(on("two", binding("/a"))).refusal()).isPresent();
    }

    @Test
    void aSourceThatSomeNodesLackGetsAWarning() throws Exception {
        var findings = check(binding("/a"));
        assertThat(findings.refusal()).isEmpty();
        assertThat(findings.missingOnSomeNodes()).singleElement().asString().contains("/a does not exist on two");
        assertThat(check(on("one", binding("/a")))).isEqualTo(BindCheck.Findings.NONE);
    }

    @Test
    void aNodeThatCannotBeQueriedMayHaveTheSource() throws Exception {
        state = state.with(node("old"));
        assertThat(check(binding("/c")).refusal()).isEmpty();
    }

    @Test
    void sourcesThatNeedNotExistAreNotChecked() throws Exception {
        var created = AssignmentBuilder.task("t").mount(new MountSpec.Bind("/c", "/c", false, Optional.empty(), true));
        for (var service : List.of(
                created.build().spec(),
                binding("/c/{{.Task.Slot}}"),
                binding("/var/run/docker.sock"),
                binding("/c").withMode(new Mode.Replicated(0)))) {
            assertThat(check(service)).isEqualTo(BindCheck.Findings.NONE);
        }
    }

    @Test
    void aNodeReportsThePathsThatItLacks(@TempDir Path directory) {
        var missing = directory.resolve("missing").toString();
        var query = HostQuery.newBuilder()
                .addAllPaths(List.of(directory.toString(), missing, "bad\0name"))
                .build();
        assertThat(new HostProber(
                                _ -> Optional.empty(),
                                _ -> FirewallFaults.NONE,
                                _ -> List.of(),
                                Optional::empty,
                                Optional::empty)
                        .probe(query)
                        .getMissingPathsList())
                .containsExactly(missing);
    }

    private boolean respond(NodeId node, HostQuery query) {
        var present = PATHS.get(node.value());
        if (present != null) {
            var missing = query.getPathsList().stream()
                    .filter(path -> !path.equals(present))
                    .toList();
            survey.accept(
                    HostReport.newBuilder()
                            .setId(query.getId())
                            .addAllMissingPaths(missing)
                            .build(),
                    node);
        }
        return present != null;
    }

    private BindCheck.Findings check(ServiceSpec service) throws InterruptedException {
        return new BindCheck(survey).check(List.of(service), state);
    }

    private static ServiceSpec binding(String... sources) {
        var task = AssignmentBuilder.task("t");
        for (var source : sources) {
            task.mount(new MountSpec.Bind(source, "/mnt" + source, false, Optional.empty(), false));
        }
        return task.build().spec();
    }

    private static ServiceSpec on(String node, ServiceSpec service) {
        return service.withPlacement(new Placement(
                List.of(new Constraint("node.id", Constraint.Operator.EQUAL, node)), List.of(), 0, List.of()));
    }

    private static Change node(String id) {
        return new Change.PutNode(NodeBuilder.node(id, 1L << 30, Instant.EPOCH));
    }
}
