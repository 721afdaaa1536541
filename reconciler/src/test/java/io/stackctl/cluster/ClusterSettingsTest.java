package io.stackctl.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClusterSettingsTest {
    private static final int OWN = 5000;

    private final ClusterSettings usual = ClusterSettings.INITIAL;

    @Test
    void theUsualPortOfEncryptedNetworksYieldsToThatOfOthersAndComesBack() {
        var moved = usual.withDataPathPort(ClusterSettings.WIREGUARD_PORT);
        assertThat(moved.wireguardPort()).isEqualTo(ClusterSettings.DATA_PATH_PORT);

        assertThat(moved.withDataPathPort(OWN)).isEqualTo(usual.withDataPathPort(OWN));
    }

    @Test
    void aPortThatAnotherProcessHasChosenStays() {
        var chosen = usual.withWireguardPort(OWN);

        assertThat(chosen.withDataPathPort(OWN + 1).wireguardPort()).isEqualTo(OWN);
        assertThat(chosen.chosenWireguardPort()).isEqualTo(OWN);
        assertThat(usual.chosenWireguardPort()).isZero();
    }
}
