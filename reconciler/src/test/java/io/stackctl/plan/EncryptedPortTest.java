package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks that no service can publish the WireGuard port that encrypted networks use. */
class EncryptedPortTest {
    private static final String TAKEN =
            "UDP port 4788 is published by service shop_game, but nodes need it for encrypted networks: publish a different port, or change the nodes' port with \"stackctl swarm update --wireguard-port\"";

    private final Deploys deploys = new Deploys("node-a", "node-b");

    EncryptedPortTest() {}

    private static NetworkSpec encrypted(String name) {
        var options = Immutable.sorted(Map.of("encrypted", ""));
        return new NetworkSpec(name, "overlay", options, false, false, Immutable.emptyMap(), List.of());
    }

    private static ServiceSpec game(int port) {
        var published = new PortSpec(
                port, Optional.of(port), PortSpec.Protocol.UDP, PortSpec.PublishMode.INGRESS, Optional.empty());
        return Specs.ports(Specs.service("shop_game", "shop_default"), published);
    }

    @Test
    void anEncryptedNetworkIsNotCreatedWhileAServicePublishesThePort() {
        deploys.deploy(Specs.stack("shop", game(ClusterSettings.WIREGUARD_PORT)));

        assertThat(NetworkPlans.create(deploys.state(), encrypted("secret"), deploys.context()))
                .isInstanceOfSatisfying(
                        NetworkPlans.Outcome.Refused.class,
                        refused -> assertThat(refused.why().message()).isEqualTo("network \"secret\": " + TAKEN));
        var bank = Specs.withNetworks(
                Specs.stack("bank", Specs.service("bank_web", "bank_secret")), encrypted("bank_secret"));
        assertThat(deploys.refused(bank)).containsExactly("network \"bank_secret\": " + TAKEN);

        deploys.change(new Change.PutSettings(deploys.state().settings().withWireguardPort(5000)));
        deploys.deploy(bank);
    }

    @Test
    void aServiceDoesNotPublishThePortOnceThereIsAnEncryptedNetwork() {
        deploys.deploy(Specs.withNetworks(
                Specs.stack("bank", Specs.service("bank_web", "bank_secret")), encrypted("bank_secret")));

        assertThat(deploys.refused(Specs.stack("shop", game(ClusterSettings.WIREGUARD_PORT))))
                .containsExactly("network \"bank_secret\": " + TAKEN);
        deploys.deploy(Specs.stack("shop", game(5000)));
    }

    @Test
    void oneDeployMayMoveTheServiceAwayAndCreateTheNetwork() {
        deploys.deploy(Specs.stack("shop", game(ClusterSettings.WIREGUARD_PORT)));

        deploys.deploy(Specs.withNetworks(
                Specs.stack("shop", game(5000)), Specs.network("shop_default"), encrypted("shop_secret")));

        assertThat(Owners.network(deploys.state(), "shop_secret")).isPresent();
    }

    @Test
    void servicesThatPublishedThePortBeforeContinue() {
        deploys.deploy(Specs.stack("shop", game(ClusterSettings.WIREGUARD_PORT)));
        deploys.change(new Change.PutNetwork(
                NetworkPlans.newNetwork(encrypted("secret"), Optional.empty(), deploys.context())));

        deploys.deploy(Specs.stack("shop", Specs.image(game(ClusterSettings.WIREGUARD_PORT), "game:2")));
    }
}
