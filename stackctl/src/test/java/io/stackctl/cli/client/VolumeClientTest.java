package io.stackctl.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.FakeCluster;
import io.stackctl.cli.transfer.TransferSteps;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumesGrpc;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class VolumeClientTest {
    @Test
    void aResumedMoveCountsTheTimeThatTheClientWasSuspended() throws Exception {
        assertThat(elapsedAfterClockStep(Duration.ofHours(8))).isEqualTo(Duration.ofHours(8));
    }

    @Test
    void aResumedMoveIgnoresAClockThatWasSetBack() throws Exception {
        assertThat(elapsedAfterClockStep(Duration.ofHours(-8))).isPositive();
    }

    private static Duration elapsedAfterClockStep(Duration step) throws Exception {
        var now = new AtomicReference<>(Instant.EPOCH);
        var elapsed = new AtomicReference<Duration>();
        var leader = new VolumesGrpc.VolumesImplBase() {
            @Override
            public void moveVolume(MoveVolumeRequest request, StreamObserver<VolumeProgress> client) {
                if (request.getResumed()) {
                    elapsed.set(Duration.ofMillis(request.getElapsedMillis()));
                    client.onCompleted();
                    return;
                }
                now.set(Instant.EPOCH.plus(step));
                client.onError(Status.UNAVAILABLE.asException());
            }
        };
        try (var cluster = new FakeCluster(leader)) {
            var channel = cluster.channel();
            var options = new VolumeClient.WriteOptions(false, false);
            try {
                new VolumeClient(channel, now::get)
                        .move("data", "a", "b", false, options, List.of(), new TransferSteps(_ -> {}, _ -> {}));
            } finally {
                channel.shutdownNow();
            }
        }
        return elapsed.get();
    }
}
