package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.client.connection.ConnectionThread;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.client.connection.UnixConnection;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.VolumesGrpc;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The request that the CLI sends after a move from {@code b} to {@code a} has lost its leader. */
@Tag("slow")
class ResumedMoveTest {
    private final List<String> results = new ArrayList<>();
    private RemedyHost a;
    private RemedyHost b;

    @BeforeEach
    void deployOnB(@TempDir Path root) throws IOException {
        a = new RemedyHost(root, "a");
        b = new RemedyHost(root, "b");
        a.init();
        b.join(a, "worker");
        b.volumes.write("s_data", "copied");
        a.good(a.deployment("s", """
                services: {db: {<<: *app, volumes: [data:/data]}}
                volumes: {data: {x-standby: {interval: 1h, lease: false}}}
                """));
        a.await("volume inspect -f {{.Standby.State}} s_data", "ready");
        b.volumes.write("s_data", "written later");
    }

    @AfterEach
    void stop() {
        Stream.of(b, a).filter(Objects::nonNull).forEach(RemedyHost::close);
    }

    @Test
    void copiesAVolumeThatHasNotMoved() throws Exception {
        assertThat(resume()).anyMatch(step -> step.startsWith("Copying"));
        assertThat(a.dataOf("s_db")).isEqualTo("written later");
    }

    @Test
    void onlyWaitsForTheServiceOfAVolumeThatHasMoved() throws Exception {
        a.good("volume move --detach s_data a");

        assertThat(resume()).containsExactly("Starting s_db");
        assertThat(a.containers("s_db")).hasSize(1);
        assertThat(a.dataOf("s_db")).isEqualTo("written later");
    }

    @Test
    void failsIfAFailoverLeftWritesBehind() throws Exception {
        a.good("volume promote --force s_data");
        assertThat(a.dataOf("s_db")).isEqualTo("copied");

        assertThatThrownBy(this::resume)
                .hasMessageContainingAll("FAILED_PRECONDITION", "only in the old copy on b", "volume export --node b");
        assertThat(results).containsExactly("The standby of volume s_data has taken over");

        assertThat(b.volumes.read("s_data")).isEqualTo("written later");
        assertThat(a.good("volume move s_data a")).contains("already on node a");
    }

    @Test
    void aCommittedMoveDoesNotRunAgain() throws Exception {
        assertThatThrownBy(() -> resume(true)).hasMessageContaining("the move is not repeated");
        assertThat(b.dataOf("s_db")).isEqualTo("written later");
    }

    private List<String> resume() throws Exception {
        return resume(false);
    }

    /** Returns the steps that the leader reports. */
    private List<String> resume(boolean waitOnly) throws Exception {
        var request = MoveVolumeRequest.newBuilder()
                .setName("s_data")
                .setFrom("b")
                .setTo("a")
                .setResumed(true)
                .setWaitOnly(waitOnly)
                .build();
        try (var thread = new ConnectionThread()) {
            var channel = UnixConnection.open(new HostAddress.Unix(a.daemon.socket()), thread);
            try {
                var steps = new ArrayList<String>();
                var call = VolumesGrpc.newBlockingV2Stub(channel).moveVolume(request);
                for (var progress = call.read(); progress != null; progress = call.read()) {
                    if (progress.hasStep()) {
                        steps.add(progress.getStep());
                    }
                    if (progress.hasCommitted()) {
                        results.add(progress.getCommitted());
                    }
                }
                return steps;
            } finally {
                channel.shutdownNow();
            }
        }
    }
}
