package io.stackctl.node.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.node.agent.ProcessCluster;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.CommandsGrpc;
import io.stackctl.wire.proto.ExecInput;
import io.stackctl.wire.proto.ExecStart;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.VolumeCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may send volume orders, and which agents receive them. */
final class VolumeCommandsTest {
    @Test
    void anOldAgentIsReportedInsteadOfQueried(@TempDir Path directory) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            cluster.stopAgent();
            var node = cluster.state().nodes().values().findFirst().orElseThrow();
            var channel = cluster.channel();
            try {
                var session = AgentsGrpc.newBlockingV2Stub(channel).session();
                session.write(AgentMessage.newBuilder()
                        .setHello(Hello.newBuilder()
                                .setNodeId(node.id().value())
                                .setIncarnation(1)
                                .setTakesCommands(true)
                                .setDescription(NodeCodec.toMessage(node.description()).toBuilder()
                                        .setFormats(5)))
                        .build());
                assertThat(session.read().hasWelcome()).isTrue();

                var volumes = ClusterClient.over(channel).volumes();
                assertThat(volumes.list(List.of(), true).warnings())
                        .singleElement()
                        .asString()
                        .contains("too old");
                assertThatThrownBy(() -> volumes.remove("data", node.id().value()))
                        .hasMessageContaining("too old");
            } finally {
                channel.shutdownNow();
            }
        }
    }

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
