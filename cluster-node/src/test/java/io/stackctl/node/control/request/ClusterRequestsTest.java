package io.stackctl.node.control.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.HazardGate;
import io.stackctl.node.control.loop.Request;
import io.stackctl.node.store.UnlockKey;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterRequestsTest {
    private static final String SAME = "UDP port 5000 cannot carry both encrypted and unencrypted overlay traffic:"
            + " specify different ports for --data-path-port and --wireguard-port";

    private static ClusterState with(ClusterSettings settings) {
        return ClusterState.EMPTY.with(new Change.PutSettings(settings));
    }

    @Test
    void anUpgradedClusterOptsInToEachDiskLimit() {
        var upgraded = ClusterState.EMPTY.settings();
        var on = Optional.of(true);

        assertThat(diskLimits(upgraded, on, Optional.empty())).isEqualTo("true false");
        assertThat(diskLimits(upgraded, Optional.empty(), on)).isEqualTo("false true");
        assertThat(diskLimits(
                        upgraded.withLogRotation(true).withImageCleanup(true), Optional.of(false), Optional.empty()))
                .isEqualTo("false true");
    }

    private static String diskLimits(ClusterSettings before, Optional<Boolean> logs, Optional<Boolean> images) {
        var request = new ClusterRequests.Update(
                new RequestId("r"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                UnlockKey.create(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                logs,
                images);
        return switch (HazardGate.decide(
                request, with(before), new Request.Context(Instant.EPOCH, () -> "id"), _ -> Optional.empty())) {
            case Request.Planned.Refused<?>(var why) -> why.message();
            case Request.Planned.Accepted<?> accepted -> {
                var after = with(before).with(accepted.changes()).settings();
                yield after.rotatesLogs() + " " + after.cleansImages();
            }
        };
    }

    /** Returns the resulting ports, or the reason for the rejection. An argument of 0 leaves that port unchanged. */
    private static String ports(ClusterSettings before, int dataPath, int wireguard) {
        var request = new ClusterRequests.Update(
                new RequestId("r"),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                UnlockKey.create(),
                Optional.of(dataPath).filter(port -> port > 0),
                Optional.empty(),
                Optional.of(wireguard).filter(port -> port > 0),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return switch (HazardGate.decide(
                request, with(before), new Request.Context(Instant.EPOCH, () -> "id"), _ -> Optional.empty())) {
            case Request.Planned.Refused<?>(var why) -> why.message();
            case Request.Planned.Accepted<?> accepted -> {
                var after = with(before);
                for (var change : accepted.changes()) {
                    after = after.with(change);
                }
                yield after.settings().dataPathPort() + " " + after.settings().wireguardPort();
            }
        };
    }

    @Test
    void encryptedNetworksAndOthersNeverShareAPort() {
        var usual = ClusterSettings.INITIAL;
        var chosen = usual.withWireguardPort(5000);

        assertThat(ports(usual.withDataPathPort(5000), 0, 5000)).isEqualTo(SAME);
        assertThat(ports(chosen, 5000, 0)).isEqualTo(SAME);
        assertThat(ports(usual, 5000, 5000)).isEqualTo(SAME);
        assertThat(ports(chosen, 5000, 5001)).isEqualTo("5000 5001");
        assertThat(ports(usual, 4788, 0)).isEqualTo("4788 4789");
    }
}
