package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.VolumeCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may send volume orders. */
final class VolumeCommandsTest {

    /** Such an order would bypass the checks that keep tasks away from the volume. */
    @Test
    void aClientCannotSendAnOrderAsACommand(@TempDir Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            var channel = cluster.channel();
            try {
                var call = CommandsGrpc.newBlockingV2Stub(channel).exec();
                call.write(ExecInput.newBuilder()
                        .setStart(ExecStart.newBuilder()
                                .setVolume(VolumeCommand.newBuilder().setRemove("data")))
                        .build());
                assertThatThrownBy(call::read).hasMessageStartingWith("INVALID_ARGUMENT");
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
