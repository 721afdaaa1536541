package io.stackctl.node.volume.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.NodeId;
import io.stackctl.node.volume.manager.ReservationTable.Reservation;
import io.stackctl.standby.StandbyWork.CopyJob;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SyncReservationsTest {
    private static final List<String> VOLUMES = List.of("data");
    private static final NodeId TARGET = new NodeId("target");

    private final SyncReservations reservations = new SyncReservations();

    private Optional<Reservation<SyncReservations.Claim>> update(String node) {
        return reservations.tryReserve(
                new CopyJob(VOLUMES, new NodeId("source"), new NodeId(node), Optional.of("kept")));
    }

    @Test
    void aMoveAdmitsOneUpdateAtATimeToAnotherNode() throws Exception {
        assertThat(reservations.tryReserve(VOLUMES)).isPresent();
        reservations.admitUpdatesDuring(VOLUMES, TARGET, () -> {}, () -> {
            assertThat(update("target")).isEmpty();
            try (var _ = update("standby").orElseThrow()) {
                assertThat(update("standby")).isEmpty();
            }
            assertThat(reservations.tryReserve(VOLUMES)).isEmpty();
        });
        assertThat(update("standby")).isEmpty();
    }

    @Test
    void aFormerStandbyCanBeDeletedWhileTheCurrentOneIsUpdated() {
        try (var _ = update("standby").orElseThrow()) {
            assertThat(discard("standby")).isEmpty();
            assertThat(discard("former")).isPresent();
        }

        assertThat(update("former")).isEmpty();
        assertThat(reservations.tryReserve(VOLUMES)).isEmpty();
        assertThat(update("standby")).isPresent();
    }

    @Test
    void nothingIsDeletedDuringAMove() throws Exception {
        assertThat(reservations.tryReserve(VOLUMES)).isPresent();
        reservations.admitUpdatesDuring(
                VOLUMES, TARGET, () -> {}, () -> assertThat(discard("former")).isEmpty());
    }

    private Optional<Reservation<SyncReservations.Claim>> discard(String node) {
        return reservations.tryReserveDiscard("data", new NodeId(node));
    }

    @Test
    void anAdmittedUpdateKeepsTheVolumesAfterTheMoveIsAbandoned() {
        AbortCheck disconnected = () -> {
            throw ClientProgress.disconnected();
        };
        try (var _ = reservations.tryReserve(VOLUMES).orElseThrow()) {
            assertThatThrownBy(() -> reservations.admitUpdatesDuring(
                            VOLUMES,
                            TARGET,
                            disconnected,
                            () -> assertThat(update("standby")).isPresent()))
                    .hasMessageContaining("disconnected");
        }
        assertThat(reservations.tryReserve(VOLUMES)).isEmpty();
    }
}
