package io.stackctl.cli.commands.volume;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cli.CommandRun;
import io.stackctl.cli.FakeCluster;
import io.stackctl.cli.Samples;
import io.stackctl.cluster.Node;
import io.stackctl.wire.proto.ListVolumesReply;
import io.stackctl.wire.proto.ListVolumesRequest;
import io.stackctl.wire.proto.ListedStandby;
import io.stackctl.wire.proto.ListedVolume;
import io.stackctl.wire.proto.MoveVolumeRequest;
import io.stackctl.wire.proto.PromoteVolumeRequest;
import io.stackctl.wire.proto.VolumeChangedReply;
import io.stackctl.wire.proto.VolumeCopyRequest;
import io.stackctl.wire.proto.VolumeProgress;
import io.stackctl.wire.proto.VolumesGrpc;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Standbys in the {@code volume} commands and in a drain. */
final class StandbyCommandsTest {
    private static final String DRAIN = "node update node-a --availability drain --wait";
    private static final String DATA_TIME = "2026-11-21T12:00:00Z (12 seconds ago)";

    private final List<ListedVolume.Builder> volumes = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<MoveVolumeRequest> resumedMoves = new CopyOnWriteArrayList<>();
    private final FakeCluster cluster = new FakeCluster(new Leader());

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void aStandbyAddsTheLastColumnAndNoRow() {
        volume("plain", "web");
        assertThat(run("volume ls").out().lines().toList().getFirst()).endsWith("USED BY");

        var standby = standby("data");
        assertThat(run("volume ls").out().lines())
                .satisfiesExactly(
                        header -> assertThat(header).endsWith("USED BY   STANDBY"),
                        data -> assertThat(data).endsWith("node-b, 12 seconds ago"),
                        plain -> assertThat(plain.strip()).endsWith("web"));
        standby.setState("stale");
        assertThat(run("volume ls --format {{.Standby}}").out()).startsWith("node-b, 12 seconds ago (stale)\n");
        standby.clear().setState("pending");
        assertThat(run("volume ls --format {{.Standby}}").out()).startsWith("pending\n");
    }

    @Test
    void anOldCopyIsListedWithItsSizeAndLastWrite() {
        volume("data", "db");
        volumes.getFirst()
                .addCopiesBuilder()
                .setHostname("node-c")
                .setStatus("old")
                .setResponded(true)
                .getFoundBuilder()
                .setSize(2048)
                .setLastWriteSeconds(0);
        assertThat(run("volume ls").out())
                .contains("USED BY   LAST WRITE", "UNIQUE WRITES\n", "possible")
                .containsPattern("node-c +old +2KiB +\\d+ years ago");
        assertThat(run("volume inspect data").out()).contains("\"LastWriteAt\": \"1970-01-01T00:00:00Z\"");
    }

    @Test
    void inspectShowsTheCopyAndTheLastFailover() {
        standby("data")
                .setError("disk full")
                .getLastFailoverBuilder()
                .setFrom("node-c")
                .setTo("node-a")
                .setDataAtMillis(1500);

        assertThat(run("volume inspect --pretty data").out())
                .contains(DATA_TIME, "disk full", "from node-c to node-a, with the data from 1970-01-01T00:00:01Z");
        assertThat(run("volume inspect -f {{.Standby.AgeSeconds}},{{.Standby.LastFailover.DataAt}} data")
                        .out())
                .isEqualTo("12,1970-01-01T00:00:01.500Z\n");
    }

    @Test
    void aPromotionStatesTheTimeOfItsDataEvenIfQuiet() {
        standby("data").addGroup("logs");

        var promoted = run("volume promote --quiet data");

        assertThat(promoted.code()).isZero();
        assertThat(promoted.err()).contains("data, logs on node-b", DATA_TIME);
        assertThat(run("volume promote --force data").code()).isZero();
        assertThat(requests).containsExactly("promote data", "promote data by force");
    }

    @Test
    void aPromotionDoesNotClaimThatAnOutdatedCopyHasTheWholeGroup() {
        standby("data").addGroup("logs").setState("outdated");

        assertThat(run("volume promote --force data").err())
                .contains("The standby of data ", "lacks any volumes that were added")
                .doesNotContain("logs");
    }

    @Test
    void aPromotionNeedsACopy() {
        volume("plain", "web");
        standby("data").clear().setState("pending").setError("rsync is missing");

        assertThat(run("volume promote typo").err()).contains("no such volume: typo");
        assertThat(run("volume promote plain").err()).contains("has no standby");
        assertThat(run("volume promote data").err()).contains("no complete copy yet: rsync is missing");
        assertThat(requests).isEmpty();
    }

    @Test
    void aRemovalSelectsTheStandbyOnlyOnANodeWithoutAnotherCopy() {
        standby("data");

        run("volume rm --node node-b data");
        run("volume rm data");

        assertThat(requests).containsExactly("remove data on id-node-b", "remove data on id-node-a");
    }

    @Test
    void aDrainIsNotOverWhileAVolumeSwitchesEvenWithoutTasks() {
        var standby = standby("data").setError("disk full");

        var waiting = run(DRAIN + " --timeout 1ms");
        assertThat(waiting.code()).isEqualTo(5);
        assertThat(waiting.err()).contains("switching volumes to their standbys: data (last error: disk full)");

        standby.clear().setState("pending").setError("no other node");
        assertThat(run(DRAIN).code()).isZero();
    }

    @Test
    void aDrainFailsIfTheNodeIsLostBeforeItsVolumeHasSwitched() {
        cluster.nodes = List.of(Samples.node("node-a", Node.State.DOWN), Samples.NODE_B);
        cluster.services.add(Samples.service("db")
                .task(Samples.serving(1).on(Optional.of(Samples.NODE_A.id())))
                .build());
        volume("plain", "web");
        assertThat(run(DRAIN).code()).isZero();

        standby("data");
        standby("new").clear().setState("pending");
        var drained = run(DRAIN);
        assertThat(drained.code()).isOne();
        assertThat(drained.err())
                .contains("node-a is down", "stackctl volume promote data", "volume new has not")
                .doesNotContain("promote new", "reschedules");
    }

    @Test
    void aDrainAndARemovalNameTheVolumesThatHaveNoStandbyCopy() {
        volume("plain", "web");
        standby("data");

        assertThat(run("node update --availability drain node-a").err()).contains("only copy of volume plain.");
        assertThat(run("node rm --force node-a").err()).contains("only copy of volume plain.", "keep the disk");
    }

    @Test
    void aRemovalNamesAVolumeWhoseStandbyIsOutdated() {
        standby("data").setState("outdated");

        assertThat(run("node rm --force node-a").err()).contains("only copy of volume data.");
    }

    @Test
    void aDrainMovesEachOtherGroupOnceAndContinuesAfterAFailure() {
        volume("broken", "cache");
        volume("uploads", "web");
        volume("thumbnails", "web");
        volume("unused", "web").clearServices();
        assertThat(run(DRAIN).code()).isZero();
        assertThat(requests).isEmpty();

        var moved = run(DRAIN + " --move-volumes");

        assertThat(moved.code()).isOne();
        assertThat(moved.err()).contains("error while moving broken: no eligible node");
        assertThat(requests).containsExactly("move uploads from id-node-a");
    }

    @Test
    void noVolumeMovesAfterAUsageError() {
        volume("data", "db");

        assertThat(run("node update node-a --move-volumes").err()).contains("requires --wait");
        assertThat(CommandRun.of(cluster, "volume", "move", "data", "").code()).isOne();
        assertThat(requests).isEmpty();
    }

    @Test
    void aResumedMoveTellsTheLeaderWhenItBegan() {
        volume("interrupted", "web");

        assertThat(run("volume move interrupted node-a").err()).contains("resuming the move");

        assertThat(resumedMoves).hasSize(1);
        assertThat(resumedMoves.getFirst().getElapsedMillis()).isPositive();
    }

    @Test
    void aMoveThatEndsInAFailoverPromisesNoCompleteCopy() {
        volume("failed-over", "web");

        assertThat(run("volume move failed-over node-a").err())
                .contains("writes were lost")
                .doesNotContain("complete copy");
    }

    private ListedVolume.Builder volume(String name, String service) {
        var volume = ListedVolume.newBuilder().setName(name).addServices(service);
        volume.addCopiesBuilder().setNodeId("id-node-a").setHostname("node-a").setStatus("current");
        volumes.add(volume);
        return volume;
    }

    private ListedStandby.Builder standby(String name) {
        return volume(name, "db")
                .getStandbyBuilder()
                .setState("ready")
                .addGroup(name)
                .setNodeId("id-node-b")
                .setHostname("node-b")
                .setDataAtMillis(Samples.START.toEpochMilli())
                .setAgeMillis(12_000);
    }

    private CommandRun run(String line) {
        return CommandRun.of(cluster, line.split(" ", -1));
    }

    private final class Leader extends VolumesGrpc.VolumesImplBase {
        @Override
        public void listVolumes(ListVolumesRequest request, StreamObserver<ListVolumesReply> client) {
            var reply = ListVolumesReply.newBuilder();
            volumes.stream()
                    .filter(volume -> request.getNamesCount() == 0
                            || request.getNamesList().contains(volume.getName()))
                    .forEach(reply::addVolumes);
            client.onNext(reply.build());
            client.onCompleted();
        }

        @Override
        public void promoteVolume(PromoteVolumeRequest request, StreamObserver<VolumeProgress> client) {
            requests.add("promote " + request.getName() + (request.getForce() ? " by force" : ""));
            client.onCompleted();
        }

        @Override
        public void removeVolume(VolumeCopyRequest request, StreamObserver<VolumeChangedReply> client) {
            requests.add("remove " + request.getName() + " on " + request.getNodeId());
            client.onNext(VolumeChangedReply.getDefaultInstance());
            client.onCompleted();
        }

        @Override
        public void moveVolume(MoveVolumeRequest request, StreamObserver<VolumeProgress> client) {
            if (request.getResumed()) {
                resumedMoves.add(request);
            } else if (request.getName().equals("interrupted")) {
                client.onError(Status.UNAVAILABLE.asException());
                return;
            }
            if (request.getName().equals("failed-over")) {
                client.onNext(VolumeProgress.newBuilder().setStep("Copying").build());
                client.onNext(VolumeProgress.newBuilder()
                        .setCommitted("The standby has taken over")
                        .build());
                client.onError(Status.FAILED_PRECONDITION
                        .withDescription("writes were lost")
                        .asException());
                return;
            }
            if (request.getName().equals("broken")) {
                client.onError(Status.FAILED_PRECONDITION
                        .withDescription("no eligible node")
                        .asException());
                return;
            }
            requests.add("move " + request.getName() + " from " + request.getFrom());
            volumes.stream()
                    .filter(volume -> volume.getServicesList().contains("web"))
                    .forEach(volume -> volume.getCopiesBuilder(0).setStatus("old"));
            client.onCompleted();
        }
    }
}
