package io.stackctl.node.member.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.wire.proto.ListNodesReply;
import io.stackctl.wire.proto.NodeMessage;
import io.stackctl.wire.proto.NodeRoleMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeaveWarningTest {
    private static final String LAST = "Removing the last manager erases all current state of the swarm";
    private static final String DEMOTE = "To leave safely, demote it first: stackctl node demote m0";

    /** The cluster always has one worker in addition to the managers. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | 0 | " + LAST,
                "2 | 0 | Removing this node leaves 1 managers out of 2. Without a Raft quorum",
                "3 | 0 | " + DEMOTE,
                "3 | 1 | Removing this node leaves 1 managers out of 3. Without a Raft quorum",
                "5 | 1 | " + DEMOTE,
                "5 | 2 | Removing this node leaves 2 managers out of 5. Without a Raft quorum"
            })
    void aManagerThatWantsToLeaveLearnsWhatTheSwarmWouldLose(int managers, int silent, String expected) {
        var nodes = ListNodesReply.newBuilder().setSelf("m0");
        nodes.addNodes(NodeMessage.newBuilder().setRole(NodeRoleMessage.NODE_ROLE_WORKER));
        for (int number = 0; number < managers; number++) {
            nodes.addNodes(NodeMessage.newBuilder().setId("m" + number).setRole(NodeRoleMessage.NODE_ROLE_MANAGER));
            if (number >= managers - silent) {
                nodes.addSilent("m" + number);
            }
        }
        var sentence = LeaveWarning.of(nodes.build());
        assertThat(sentence)
                .startsWith("You are attempting to leave the swarm on a node that is participating as a manager. "
                        + expected);
        assertThat(sentence.contains(LAST)).isEqualTo(managers == 1);
    }
}
