package io.stackctl.node.control.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import io.stackctl.cluster.AttachedContainer;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.event.ClusterEvents;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.limits.NodeLimits;
import io.stackctl.node.store.LogFormat;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.wire.ConditionReport;
import io.stackctl.wire.FieldFormats;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.FieldFormatOptions;
import io.stackctl.wire.proto.NodeDescriptionMessage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the leader stores what an agent reports about its node. */
class NodeReportsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Node NODE = NodeBuilder.node("n1", 1L << 30, START);

    private ClusterState state = ClusterState.EMPTY.with(List.of(
            new Change.PutSettings(ClusterSettings.INITIAL.withFormat(LogFormat.HIGHEST)), new Change.PutNode(NODE)));
    private Instant now = START;

    @Test
    void aConditionKeepsItsStartAndCausesOneEventAtEachEnd() {
        assertThat(report(Map.of(Kind.DNS, Advice.of("first")))).containsExactly("condition dns: first");
        var began = now;

        assertThat(report(Map.of(Kind.DNS, Advice.of("second")))).isEmpty();
        assertThat(stored()).containsExactly(new NodeCondition(Kind.DNS, Advice.of("second"), began));

        assertThat(report(Map.of(Kind.CLOCK, Advice.of("late"))))
                .containsExactly("condition-cleared dns", "condition clock: late");
    }

    @Test
    void aRepeatedReportOrARestartedDaemonCausesNoWrite() {
        report(Map.of(Kind.DNS, Advice.of("down")));

        assertThat(changes(new ConditionReport(Map.of(Kind.DNS, Advice.of("down")), Set.of())))
                .isEmpty();
        assertThat(changes(new ConditionReport(Map.of(), Set.of(Kind.values()))))
                .isEmpty();
    }

    @Test
    void aLongMessageIsTruncated() {
        report(Map.of(Kind.DNS, Advice.of("x".repeat(100_000))));

        assertThat(stored().getFirst().message()).hasSize(NodeCondition.MAX_MESSAGE_LENGTH);
    }

    @Test
    void aReconnectKeepsTheFieldsThatHelloOmits() throws Exception {
        var full = NODE.description()
                .withServiceAddresses(true)
                .withAttached(
                        List.of(new AttachedContainer(new NetworkId("shop"), new Ipv4Address(5), List.of("debug"))))
                .withSyncError("nft failed")
                .withVersion("1.0.0");
        state = state.with(NodeReports.descriptionReported(state, NODE.id(), full, now));
        var hello = NodeCodec.fromMessage(NodeCodec.toMessage(full).toBuilder()
                .clearDataPath()
                .clearServiceAddresses()
                .clearNetworks()
                .clearAttached()
                .clearSyncError()
                .clearVersion()
                .build());

        state = state.with(NodeReports.sessionStarted(state, NODE.id(), hello, "192.0.2.1", now));

        assertThat(state.nodes().get(NODE.id()).map(Node::description)).contains(full);
    }

    /** An agent of 2.0.0 omits these fields of its own format. */
    @Test
    void aReconnectKeepsTheFieldsThatAreNewerThanTheHello() throws Exception {
        var path = new DataPath("192.0.2.1", 1450).withBypassChosen(true);
        var full = NodeBuilder.withLogFormat(NODE, LogFormat.HIGHEST)
                .description()
                .with(Optional.of(path))
                .withTooLargeToDouble(List.of(new ServiceId("shop")))
                .withUnrecordedVolumes(List.of("rows"));
        state = state.with(NodeReports.descriptionReported(state, NODE.id(), full, now));
        var hello = NodeCodec.fromMessage(FieldFormats.withoutNewerFields(
                NodeCodec.toMessage(full.with(Optional.of(path.withBypassChosen(false)))
                        .withTooLargeToDouble(List.of())
                        .withUnrecordedVolumes(List.of())),
                Feature.MINIMUM_FORMAT));

        state = state.with(NodeReports.sessionStarted(state, NODE.id(), hello, "192.0.2.1", now));

        assertThat(state.nodes().get(NODE.id()).map(Node::description)).contains(full);
    }

    @Test
    void onlyUnrecordedVolumesAreStoredAndTheyOutlastAnOutageOfTheEngine() {
        state = state.with(List.of(new Change.PutVolume(LocalVolume.named("own"))));
        assertThat(NodeReports.descriptionReported(
                        state, NODE.id(), NODE.description().withUnrecordedVolumes(List.of("own")), now))
                .isEmpty();

        var listed = NODE.description().withUnrecordedVolumes(List.of("own", "rows"));
        var withoutEngine = new Node.Description(
                listed.hostname(), listed.platform(), 1, 1, listed.generic(), listed.maxLogFormat(), Optional.empty());
        for (var description : List.of(listed, withoutEngine)) {
            state = state.with(NodeReports.descriptionReported(state, NODE.id(), description, now));
            assertThat(state.nodes().get(NODE.id()).orElseThrow().description().unrecordedVolumes())
                    .containsExactly("rows");
        }
    }

    @Test
    void theStoredVolumeNamesAreLimited() {
        var names = Stream.iterate(0, index -> index + 1)
                .limit(1_000)
                .map("%064d"::formatted)
                .toList();

        state = state.with(NodeReports.descriptionReported(
                state, NODE.id(), NODE.description().withUnrecordedVolumes(names), now));

        assertThat(state.nodes().get(NODE.id()).orElseThrow().description().unrecordedVolumes())
                .isEqualTo(names.subList(0, NodeLimits.MAX_UNRECORDED_VOLUME_CHARACTERS / 64));
    }

    @Test
    void theMergeOfAHelloKnowsEveryNewerField() {
        assertThat(newerFields(NodeDescriptionMessage.getDescriptor())).isEmpty();
    }

    private static Stream<String> newerFields(Descriptor type) {
        return type.getFields().stream().flatMap(field -> {
            if (field.getOptions().getExtension(FieldFormatOptions.since) > Feature.MINIMUM_FORMAT) {
                return Stream.of(field.getName());
            }
            return field.getJavaType() == JavaType.MESSAGE ? newerFields(field.getMessageType()) : Stream.empty();
        });
    }

    private List<Change> changes(ConditionReport report) {
        now = now.plusSeconds(60);
        return NodeReports.conditionsReported(state, NODE.id(), report, now);
    }

    /** Returns the resulting events. */
    private List<String> report(Map<Kind, Advice> problems) {
        var before = state;
        var changes = changes(new ConditionReport(problems, Set.of()));
        state = state.with(changes);
        return ClusterEvents.of(before, state, now, changes).stream()
                .map(event -> event.action() + " " + event.message())
                .toList();
    }

    private List<NodeCondition> stored() {
        return state.nodes().get(NODE.id()).orElseThrow().conditions();
    }
}
