package io.stackctl.node.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.member.ClusterRestore;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.wire.NodeCodec;
import io.stackctl.wire.ReaderFormat;
import io.stackctl.wire.proto.AgentMessage;
import io.stackctl.wire.proto.AgentsGrpc;
import io.stackctl.wire.proto.Hello;
import io.stackctl.wire.proto.RestoreOptionsMessage;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data from before the minimum format is raised to it, and agents from before it are refused. */
class UpgradeContractTest {
    @TempDir
    private Path directory;

    @Test
    void aLeaderRaisesTheFormatThatADeadManagerHeldDown() throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            var dead = NodeBuilder.withLogFormat(NodeBuilder.node("dead", 1, Instant.EPOCH), 13)
                    .with(Node.Role.MANAGER, Instant.EPOCH);

            cluster.commitElsewhere(
                    new Change.PutNode(dead),
                    new Change.PutSettings(cluster.state().settings().withFormat(13)));

            Await.until(
                    "the format is raised",
                    Duration.ofSeconds(20),
                    () -> cluster.state().settings().format() == Feature.MINIMUM_FORMAT);
        }
    }

    @Test
    void anOlderAgentIsToldToUpgrade() throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            var node = cluster.state().nodes().values().findFirst().orElseThrow();
            var channel = cluster.channel();
            try {
                var session = AgentsGrpc.newBlockingV2Stub(channel).session();
                session.write(AgentMessage.newBuilder()
                        .setHello(Hello.newBuilder()
                                .setNodeId(node.id().value())
                                .setDescription(NodeCodec.toMessage(node.description()).toBuilder()
                                        .setFormats(13)))
                        .build());

                assertThatThrownBy(session::read).hasMessageContainingAll("is older than 2.0.0", "upgrade it");
            } finally {
                channel.shutdownNow();
            }
        }
    }

    /** Otherwise the agent would describe its node without the newer fields until the first membership update. */
    @ParameterizedTest
    @ValueSource(ints = {Feature.MINIMUM_FORMAT, ReaderFormat.NEWEST})
    void theWelcomeNamesTheFormat(int agentFormat) throws Exception {
        try (var cluster = new ProcessCluster(directory)) {
            var node = NodeBuilder.withLogFormat(NodeBuilder.node("other", 1, Instant.EPOCH), agentFormat)
                    .with(Node.Role.WORKER, Instant.EPOCH);
            cluster.commitElsewhere(new Change.PutNode(node));
            int format = cluster.state().settings().format();
            var channel = cluster.channel();
            try {
                var session = AgentsGrpc.newBlockingV2Stub(channel).session();
                session.write(AgentMessage.newBuilder()
                        .setHello(Hello.newBuilder()
                                .setNodeId(node.id().value())
                                .setDescription(NodeCodec.toMessage(node.description())))
                        .build());

                assertThat(session.read().getWelcome().getFormats()).isEqualTo(format);
            } finally {
                channel.shutdownNow();
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"57e800e", "2f5b746", "a3896ce"})
    void anOldBackupIsRestoredInTheMinimumFormat(String release) throws Exception {
        var config = new NodeConfig(
                directory.resolve("data"),
                directory.resolve("run"),
                directory.resolve("socket"),
                "",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                false);
        String address;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            address = "127.0.0.1:" + free.getLocalPort();
        }
        var options = RestoreOptionsMessage.newBuilder()
                .setPassphrase("test-passphrase")
                .setListenAddress(address)
                .setAdvertiseAddress(address)
                .build();

        var restored = new ClusterRestore(config, FakeRuntime::new)
                .run(Path.of("src/test/resources/released", release, "cluster.backup"), options);

        assertThat(restored.cluster().state().settings().format()).isEqualTo(Feature.MINIMUM_FORMAT);
    }
}
