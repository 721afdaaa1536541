package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.DataPath;
import io.stackctl.cluster.HostNetworks;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkEncryption;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.PlainNetworks;
import io.stackctl.cluster.PublicAddresses;
import io.stackctl.cluster.Vxlan;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain text between public addresses, and ports that bypass a firewall. The addresses are only data. */
class ExposureTest {
    private static final String KEY = "key";
    private static final StackSpec SHOP = shop(Specs.network("shop_default"));

    private final Deploys deploys = new Deploys();

    private static Node node(String name, DataPath path) {
        Node node = Deploys.node(name);
        var networks = HostNetworks.of(List.of(Ipv4Address.parse(path.address()).orElseThrow()), List.of());
        return node.with(node.description().with(Optional.of(path)).with(networks), Deploys.NOW);
    }

    private static Node node(String name, String address, String key) {
        return node(name, new DataPath(address, 1500, "nftables", "", key, false, "", false));
    }

    private void add(Node node) {
        deploys.change(new Change.PutNode(node));
    }

    private void addPublicPair(String secondKey) {
        add(node("a", "5.0.0.1", KEY));
        add(node("b", "5.0.0.2", secondKey));
    }

    private static Node down(Node node) {
        return node.with(new Node.NodeStatus(Node.State.DOWN, "", "10.0.0.1"), Deploys.NOW);
    }

    private static NetworkSpec network(String name, String encrypted) {
        var options = Immutable.sorted(Map.of("encrypted", encrypted));
        NetworkSpec plain = Specs.network(name);
        return new NetworkSpec(name, plain.driver(), options, false, false, plain.labels(), List.of());
    }

    private static StackSpec shop(NetworkSpec network) {
        return Specs.withNetworks(Specs.stack("shop", Specs.service("shop_web", network.name())), network);
    }

    /** Deploys, allocates the VXLANs as the reconciler does, and returns the plan's tokens. */
    private List<String> deploy(StackSpec stack) {
        StackPlan plan = deploys.deploy(stack);
        for (Network network : deploys.state().networks()) {
            var vxlan = new Vxlan(Vxlan.FIRST, 1390, NetworkEncryption.of(deploys.state(), network));
            deploys.change(new Change.PutNetwork(network.with(vxlan)));
        }
        deploys.settle();
        return HazardText.tokens(plan.hazards());
    }

    private boolean isEncrypted(String name) {
        return Owners.network(deploys.state(), name)
                .flatMap(Network::vxlan)
                .orElseThrow()
                .encrypted();
    }

    private List<String> problems(ProblemKind kind) {
        return Problems.of(deploys.state(), Deploys.NOW).active().stream()
                .filter(problem -> problem.kind() == kind)
                .map(Problem::subject)
                .toList();
    }

    private List<String> join(String address) {
        return HazardText.tokens(PlainTextHazards.ofJoin(deploys.state(), node("new", address, "")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.99.0.15",
                "172.31.0.1",
                "192.168.99.6",
                "100.100.1.1",
                "192.0.2.1",
                "198.51.100.1",
                "203.0.113.1",
                "198.19.0.1",
                "127.0.0.2",
                "169.254.1.1"
            })
    void privateVpnAndDocumentationRangesAreNotAffected(String address) {
        add(node("a", "10.0.0.1", KEY));
        assertThat(deploy(SHOP)).isEmpty();
        assertThat(join(address)).isEmpty();

        add(node("b", address, KEY));
        assertThat(deploy(shop(Specs.network("shop_next")))).isEmpty();
        assertThat(isEncrypted("shop_next")).isFalse();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"9.255.255.255", "11.0.0.0", "172.32.0.0", "100.128.0.0", "192.0.3.0", "223.255.255.255"})
    void theNeighborsOfThoseRangesArePublic(String address) {
        assertThat(PublicAddresses.isPublic(Ipv4Address.parse(address).orElseThrow()))
                .isTrue();
    }

    @Test
    void oneRentedServerIsReadyToGrowAndItsNetworkMatchesTheFile() {
        add(node("a", "5.0.0.1", KEY));

        assertThat(deploy(SHOP)).isEmpty();

        assertThat(isEncrypted("shop_default")).isTrue();
        assertThat(deploys.deploy(SHOP).isEmpty()).isTrue();
        assertThat(join("5.0.0.2")).isEmpty();
    }

    @Test
    void oneServerWithoutWireguardDeploysAndOnlyItsFirstJoinIsAHazard() {
        add(node("a", "5.0.0.1", ""));
        assertThat(deploy(SHOP)).isEmpty();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).isEmpty();

        assertThat(join("5.0.0.2")).containsExactly("expose:new");
        add(node("b", "5.0.0.2", KEY));
        assertThat(join("5.0.0.3")).isEmpty();
    }

    @Test
    void aPrivateDataPathCountsInPlaceOfTheAdvertisedAddress() {
        add(node("a", "10.0.0.1", KEY).with(new Node.NodeStatus(Node.State.READY, "", "5.0.0.1:2377"), Deploys.NOW));
        deploy(SHOP);

        assertThat(isEncrypted("shop_default")).isFalse();
    }

    @Test
    void aNetworkThatCannotBeEncryptedIsAHazardOnce() {
        addPublicPair("");

        assertThat(deploys.accepted(SHOP, Deploys.PLAIN).hazards().getFirst().harm())
                .endsWith("WireGuard is missing on b");
        assertThat(deploy(SHOP)).containsExactly("expose:shop_default");
        assertThat(deploy(Specs.stack("shop", Specs.image(SHOP.services().getFirst(), "web:2"))))
                .isEmpty();
    }

    @Test
    void aServiceOnTheWireguardPortIsNamed() {
        addPublicPair(KEY);
        var port = new PortSpec(
                1,
                Optional.of(ClusterSettings.WIREGUARD_PORT),
                PortSpec.Protocol.UDP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty());
        StackSpec game = Specs.stack("shop", Specs.ports(SHOP.services().getFirst(), port));
        assertThat(deploys.accepted(game, Deploys.PLAIN).hazards().getFirst().harm())
                .contains("shop_web publishes UDP port 4788");
        assertThat(deploys.accepted(game, Deploys.PLAIN)
                        .hazards()
                        .getFirst()
                        .remedies()
                        .getFirst())
                .endsWith("--wireguard-port 4790");

        deploy(SHOP);
        assertThat(deploys.refused(game)).singleElement().asString().contains("--wireguard-port");
    }

    @Test
    void aDeadNodeWithoutWireguardDoesNotPreventEncryption() {
        add(node("a", "5.0.0.1", KEY));
        add(down(node("b", "5.0.0.2", "")));

        assertThat(deploy(SHOP)).isEmpty();
        assertThat(isEncrypted("shop_default")).isTrue();
    }

    @Test
    void theOptionInTheFileWins() {
        addPublicPair(KEY);
        assertThat(deploy(shop(network("shop_plain", "false")))).isEmpty();
        assertThat(isEncrypted("shop_plain")).isFalse();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).isEmpty();

        addPublicPair("");
        assertThat(deploy(shop(network("shop_secret", "")))).isEmpty();
        assertThat(isEncrypted("shop_secret")).isTrue();
    }

    @Test
    void anOptionThatSaysWhatIsSoKeepsTheNetwork() {
        addPublicPair(KEY);
        deploy(SHOP);
        assertThat(deploys.refused(shop(network("shop_default", "false")))).isNotEmpty();

        deploy(shop(network("shop_default", "")));

        assertThat(deploys.state().networks().size()).isOne();
        assertThat(isEncrypted("shop_default")).isTrue();
    }

    /** Leaves the network as a release before 2.0.0 created it. */
    private void upgradeWithAPlainNetwork() {
        add(node("a", "192.168.0.1", KEY));
        assertThat(deploy(SHOP)).isEmpty();
        addPublicPair(KEY);
    }

    @Test
    void anExistingNetworkStaysAndIsAProblemUntilItIsReplaced() {
        upgradeWithAPlainNetwork();

        assertThat(deploys.deploy(SHOP).isEmpty()).isTrue();
        assertThat(isEncrypted("shop_default")).isFalse();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).containsExactly("shop_default");

        assertThat(deploy(shop(network("shop_encrypted", "")))).isEmpty();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).isEmpty();
    }

    @Test
    void choosingPlainTextEndsTheProblemWithoutANewNetwork() {
        upgradeWithAPlainNetwork();

        deploy(shop(network("shop_default", "false")));

        assertThat(deploys.state().networks().size()).isOne();
        assertThat(problems(ProblemKind.NETWORK_UNENCRYPTED)).isEmpty();
    }

    @Test
    void aDeadServerIsReplacedBeforeOrAfterItsRemoval() {
        upgradeWithAPlainNetwork();
        add(down(node("b", "5.0.0.2", KEY)));
        assertThat(join("5.0.0.3")).isEmpty();

        PlainNetworks.recordExposure(deploys.state()).forEach(deploys::change);
        deploys.change(new Change.RemoveNode(new NodeId("b")));

        assertThat(join("5.0.0.3")).isEmpty();
    }

    @Test
    void aPublicServerJoinsAPrivateClusterFreelyOnlyInPlaceOfADeadOne() {
        add(node("a", "10.0.0.1", KEY));
        add(node("b", "10.0.0.2", KEY));
        assertThat(join("5.0.0.3")).isEmpty();
        deploy(SHOP);
        assertThat(join("5.0.0.3")).containsExactly("expose:new");

        add(down(node("b", "10.0.0.2", KEY)));

        assertThat(join("5.0.0.3")).isEmpty();
    }

    private static DataPath filtered(String mode) {
        return new DataPath("10.0.0.1", 1500, mode, "chain INPUT of table ip filter", "", false, "", false);
    }

    private static StackSpec publishing(String service, PortSpec... ports) {
        return Specs.stack("shop", Specs.ports(Specs.service(service, "shop_default"), ports));
    }

    private static PortSpec port(int number) {
        return Specs.port(number, 80, PortSpec.PublishMode.INGRESS);
    }

    private static PortSpec port(int number, String address) {
        return new PortSpec(
                80, Optional.of(number), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.of(address));
    }

    @Test
    void aLaterFirewallIsAProblemAndOnlyANewPortIsAHazard() {
        add(node("a", "10.0.0.1", ""));
        assertThat(deploy(publishing("shop_web", port(80)))).isEmpty();
        assertThat(problems(ProblemKind.FIREWALL_BYPASSED)).isEmpty();

        add(node("a", filtered("nftables")));

        assertThat(problems(ProblemKind.FIREWALL_BYPASSED)).containsExactly("a");
        assertThat(deploy(publishing("shop_web", port(80), port(5432)))).containsExactly("expose:5432/tcp");
        assertThat(deploy(publishing("shop_web", port(5432)))).isEmpty();
        assertThat(deploys.accepted(publishing("shop_renamed", port(5432)), Deploys.PRUNE)
                        .hazards())
                .isEmpty();
    }

    @Test
    void onlyAPortThatOutsidersReachThroughTheMeshOfThatNodeIsAHazard() {
        add(node("a", filtered("nftables")));
        add(node("b", "10.0.0.2", ""));
        var host = Specs.port(82, 80, PortSpec.PublishMode.HOST);

        assertThat(deploy(publishing("shop_web", port(80, "127.0.0.1"), port(81, "10.0.0.2"), host)))
                .isEmpty();
        assertThat(deploy(publishing("shop_web", port(80), port(81, "10.0.0.1"))))
                .containsExactly("expose:80/tcp", "expose:81/tcp");
    }

    @Test
    void choosingEitherModeEndsBoth() {
        int number = 80;
        for (DataPath path : List.of(filtered("proxy"), filtered("nftables").withBypassChosen(true))) {
            add(node("a", path));

            assertThat(problems(ProblemKind.FIREWALL_BYPASSED)).isEmpty();
            assertThat(deploy(publishing("shop_web", port(number++)))).isEmpty();
        }
    }
}
