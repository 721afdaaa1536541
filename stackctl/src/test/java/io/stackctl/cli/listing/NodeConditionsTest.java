package io.stackctl.cli.listing;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.inspect.NodeDetails;
import io.stackctl.template.GoTemplate;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeConditionsTest {
    private static final Instant SINCE = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void aFullDiskIsOneWarningOnOneLine() {
        assertThat(NodeConditions.warnings(List.of(node("w2"), node("w1", Kind.DISK_LOW, Kind.DISK_FULL))))
                .containsExactly("WARNING: node w1 has a problem: disk-full: first second");
    }

    @Test
    void theLastConditionsOfANodeThatIsDownAreNoWarning() {
        var down = node("w1", Kind.DNS).with(new Node.NodeStatus(Node.State.DOWN, "", ""), SINCE);

        assertThat(NodeConditions.warnings(List.of(down))).isEmpty();
    }

    @Test
    void aProblemOfSeveralNodesIsOneWarning() {
        var nodes = IntStream.range(0, 7).mapToObj(n -> node("w" + n, Kind.DNS)).toList();
        assertThat(NodeConditions.warnings(nodes))
                .containsExactly("WARNING: nodes w0, w1, w2, w3, w4 and 2 more have a problem: dns: first second");
    }

    @Test
    void theWarningsOfALargeClusterAreCutOff() {
        var nodes = IntStream.range(0, 500)
                .mapToObj(n -> node("w" + n)
                        .withConditions(List.of(new NodeCondition(Kind.DNS, Advice.of("server " + n), SINCE)), SINCE))
                .toList();

        assertThat(NodeConditions.warnings(nodes))
                .hasSize(11)
                .endsWith("WARNING: nodes have 490 more problems; list them with: stackctl doctor");
    }

    @Test
    void inspectTemplatesWorkWithAndWithoutConditions() {
        var template = GoTemplate.parse("{{range .Conditions}}{{.Kind}} {{.Since}}{{end}}");

        assertThat(List.of(node("w1", Kind.DISK_LOW), node("w2")))
                .map(node -> template.apply(Shapes.NODE.of(
                        NodeDetails.of(node, Optional.empty(), Optional.empty()).value())))
                .containsExactly("disk-low 2026-01-01T00:00:00Z", "");
    }

    private static Node node(String name, Kind... kinds) {
        var conditions = Arrays.stream(kinds)
                .map(kind -> new NodeCondition(kind, Advice.of("first\nsecond"), SINCE))
                .toList();
        return NodeBuilder.node(name, 1, SINCE).withConditions(conditions, SINCE);
    }
}
