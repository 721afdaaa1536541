package io.stackctl.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeCondition.Kind;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.wire.proto.DiagnoseReply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LegacyAdviceTest {
    @Test
    void theRemedyOfAConditionFollowsTheFirstSemicolon() {
        assertThat(LegacyText.nodeCondition("disk is full; free space; then wait"))
                .isEqualTo(new Advice("disk is full", Optional.of("free space; then wait")));
    }

    @Test
    void theRemedyOfAVolumeWaitFollowsTheLastSemicolon() {
        assertThat(LegacyText.volumeWait("volume a is on node n (no memory; no port); move it"))
                .isEqualTo(new Advice("volume a is on node n (no memory; no port)", Optional.of("move it")));
    }

    @Test
    void aMessageWithoutASemicolonHasNoRemedy() {
        assertThat(LegacyText.nodeCondition("disk is full")).isEqualTo(new Advice("disk is full", Optional.empty()));
        assertThat(LegacyText.volumeWait("volume a is being imported to node n").remedy())
                .isEmpty();
    }

    @Test
    void theLengthOfTheProblemIsSentOnlyIfTheTextWouldBeSplitElsewhere() throws DecodeException {
        var plain =
                new ConditionReport(Map.of(Kind.DISK_LOW, Advice.of("/a is full", "free space; then wait")), Set.of());
        var misleading = new ConditionReport(Map.of(Kind.DISK_LOW, Advice.of("/a; b is full", "free space")), Set.of());

        assertThat(plain.toMessage().getProblems(0).hasProblemLength()).isFalse();
        assertThat(ConditionReport.fromMessage(plain.toMessage())).isEqualTo(plain);
        assertThat(ConditionReport.fromMessage(misleading.toMessage())).isEqualTo(misleading);
        assertThat(misleading.toMessage().getProblems(0).getMessage()).isEqualTo("/a; b is full; free space");
    }

    @Test
    void violationsKeepTheirPartsWhateverTheirWording() {
        var released = Advice.of("service a uses /x; y", "an admin can permit it");
        var reworded = Advice.of("service a uses /x", "ask an admin");
        for (List<Advice> violations : List.of(List.of(released), List.of(released, reworded))) {
            var reply = DiagnoseReply.newBuilder();
            ViolationCodec.write(violations, reply);
            assertThat(ViolationCodec.read(reply.build())).isEqualTo(violations);
            assertThat(reply.getViolationProblemLengthsCount() > 0).isEqualTo(violations.contains(reworded));
        }
    }
}
