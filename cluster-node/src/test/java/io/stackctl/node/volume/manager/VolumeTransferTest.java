package io.stackctl.node.volume.manager;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.wire.proto.EngineVolumeMessage;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeTransferTest {
    @ParameterizedTest
    @CsvSource({
        "false, false, false, true",
        "true, false, false, false",
        "false, true, false, false",
        "true, true, false, false",
        "false, false, true, false"
    })
    void aMoveSkipsOnlyAVolumeThatNeverExisted(boolean beforeStop, boolean afterStop, boolean onTarget, boolean skips) {
        assertThat(VolumeTransfer.movesOnlyLocation("data", copies(beforeStop), copies(afterStop), copies(onTarget)))
                .isEqualTo(skips);
    }

    private static NodeCopies copies(boolean hasData) {
        var found = new TreeMap<String, EngineVolumeMessage>();
        if (hasData) {
            found.put("data", EngineVolumeMessage.newBuilder().setName("data").build());
        }
        return new NodeCopies(ClusterState.EMPTY, new NodeId("node"), found);
    }
}
