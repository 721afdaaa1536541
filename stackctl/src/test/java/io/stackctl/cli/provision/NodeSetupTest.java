package io.stackctl.cli.provision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.Samples;
import io.stackctl.cli.framework.AcceptOption;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.NamedContexts;
import io.stackctl.cluster.Node;
import io.stackctl.fixtures.PrintedCommand;
import io.stackctl.spec.PortSpec;
import io.stackctl.wire.proto.InitClusterRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeSetupTest {
    @TempDir
    Path directory;

    private FakeHosts hosts;

    @BeforeEach
    void start() throws Exception {
        hosts = new FakeHosts(directory);
    }

    @AfterEach
    void stop() {
        hosts.close();
    }

    private NodeSetup setup(String device) {
        return new NodeSetup(
                hosts.context,
                hosts.logins(),
                hosts.packages,
                hosts.approval,
                hosts.firewall,
                new AcceptOption(),
                device);
    }

    private boolean create(String... names) throws Exception {
        return setup("").create("prod", SshSessions.parse(List.of(names)));
    }

    private void assertRefused(String... messages) {
        assertThatThrownBy(() -> create("a", "b", "c"))
                .isInstanceOf(CommandException.class)
                .hasMessageContainingAll(messages);
        assertThat(hosts.changes).isEmpty();
        assertThat(hosts.context.contexts().exists("prod")).isFalse();
    }

    @Test
    void threeHostsBecomeManagersOnTheirPrivateNetworkAndAFourthAWorker() throws Exception {
        create("a", "b", "c");
        try (var cluster = hosts.context.connect()) {
            setup("").add(cluster, SshSessions.parse(List.of("d")), Node.Role.WORKER, hosts.replace);
        }
        assertThat(hosts.changes)
                .hasSize(8)
                .endsWith(
                        "init MANAGER 10.1.0.1",
                        "join MANAGER 10.1.0.2",
                        "join MANAGER 10.1.0.3",
                        "install d",
                        "join WORKER 10.1.0.4");
        assertThat(hosts.context.host()).hasToString("ssh://a");
        assertThat(hosts.output.toString(StandardCharsets.UTF_8))
                .contains("for node in 10.1.0.1 10.1.0.2 10.1.0.3 10.1.0.4;")
                .doesNotContain(FakeHosts.TOKEN, "WARNING");
    }

    @ParameterizedTest
    @CsvSource({
        "glibc=2.17, glibc 2.28 or newer",
        "glibc=2.31, needs nftables 1.0",
        "nftables=0.9.8, needs nftables 1.0",
        "systemd=, with systemd",
        "machine=aarch64, ends in _arm64.deb",
        "packages=rpm, ends in .x86_64.rpm",
        "free=100, 100 MiB free",
        "time=1000300, by 300s",
        "listening=4789/udp, port 4789/udp is in use",
        "swarm=active, part of a Docker swarm",
        "state=active, already part of cluster",
        "state=locked, swarm unlock",
        "data=yes, does not respond",
        "engine=19.03.1, 20.10 or newer",
        "engine-package=, install the engine first",
        "installed=1.10.0, is newer than",
        "unpackaged=yes, not installed from a package",
        "hostname=a, also named a"
    })
    void everyUnsuitableHostIsReportedBeforeAnythingChanges(String fact, String message) {
        hosts.host("b").facts = fact;
        hosts.host("c").facts = fact;
        assertRefused("b: ", "c: ", message);
    }

    @Test
    void thePlanForOneHostHasNoAdviceOnTrafficBetweenNodes() throws Exception {
        hosts.host("a").addresses = List.of("eth0 192.0.2.1/24");
        hosts.host("a").ufw = true;
        create("a");
        assertThat(hosts.output.toString(StandardCharsets.UTF_8))
                .contains("ufw is active on a")
                .doesNotContain("between", "4789", "WARNING");

        hosts.host("a").ufw = false;
        hosts.host("b").addresses = List.of("eth0 192.0.2.2/24");
        assertThat(hosts.add("b", "")).contains("between all nodes", "4788/udp");
    }

    @Test
    void aFirstHostOfAnotherClusterIsNotAdopted() {
        hosts.host("a").facts = "state=active";
        assertRefused("a: is already part of cluster");
    }

    @Test
    void aBlockedPrivateNetworkIsNotReplacedByThePublicOneUnlessTheUserChoosesIt() throws Exception {
        hosts.blocked.add("10.1.0.3:2377");
        assertRefused("a: cannot reach 10.1.0.3:2377", "ufw allow");
        setup("eth0").create("prod", SshSessions.parse(List.of("a", "b", "c")));
        assertThat(hosts.changes).endsWith("join MANAGER 192.0.2.3");
        assertThat(hosts.output.toString(StandardCharsets.UTF_8))
                .contains("4788/udp")
                .doesNotContain("WARNING");
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.2/32, 10.0.0.3/32, 10.0.0.3",
        "172.31.1.5/20, 172.31.40.5/20, 172.31.40.5",
        "10.1.0.1/24, 192.168.0.1/24, 192.0.2.2",
        "10.1.0.1/24, 10.1.0.1/24, 192.0.2.2"
    })
    void aPrivateNetworkIsUsedOnlyIfItIsShared(String first, String second, String chosen) throws Exception {
        hosts.host("a").addresses = List.of("eth0 192.0.2.1/24", "eth1 " + first);
        hosts.host("b").addresses = List.of("eth0 192.0.2.2/24", "eth1 " + second);
        create("a", "b");
        assertThat(hosts.changes).endsWith("join MANAGER " + chosen);
    }

    @Test
    void aPackageWithAWrongOrMissingChecksumIsRefused() throws IOException {
        Files.writeString(directory.resolve("stackctl_1.0.0_amd64.deb"), "truncated");
        assertRefused("has the checksum");
        Files.delete(directory.resolve("SHA256SUMS"));
        assertRefused("no checksum for");
    }

    @Test
    void aDryRunAndAMissingConfirmationChangeNothing() throws Exception {
        hosts.approval.dryRun = true;
        assertThat(create("a")).isFalse();
        hosts.approval.dryRun = false;
        hosts.approval.yes = false;
        assertRefused("not confirmed");
    }

    @Test
    void aRepeatedRunDoesOnlyWhatRemains() throws Exception {
        hosts.host("b").installationFails = true;
        assertThatThrownBy(() -> create("a", "b")).hasMessageContainingAll("b: apt-get failed", "same command again");
        hosts.host("b").installationFails = false;
        create("a", "b");
        assertThat(hosts.host("a").uploads).isOne();
        hosts.changes.clear();
        create("a", "b", "c");
        assertThat(hosts.changes).containsExactly("install c", "join MANAGER 10.1.0.3");
        assertThatThrownBy(() -> create("d")).hasMessageContaining("context \"prod\" already exists");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-v", "a b", "tcp://a", "a:0", ""})
    void anInvalidLoginIsRefused(String login) {
        assertThatThrownBy(() -> create(login)).hasMessageStartingWith("invalid host");
    }

    @Test
    void aSudoUserGetsAccessOnEveryManagerAndWorker() throws Exception {
        var all = List.of("a", "b", "c", "d");
        all.forEach(name -> hosts.host(name).sudo = true);
        create("a", "b", "c");
        assertThat(hosts.add("d", "")).contains("docker group");
        assertThat(all).allMatch(name -> hosts.host(name).access);
    }

    @Test
    void ufwIsChangedOnlyOnRequestAndAfterThePlanIsApproved() throws Exception {
        hosts.host("a").ufw = true;
        assertRefused("b: cannot reach 10.1.0.1:2377", "--open-ports nodes");
        hosts.firewall.ports = "nodes,443,53/udp";
        hosts.approval.yes = false;
        assertRefused("not confirmed");
        assertThat(hosts.host("a").ufwRules).isEmpty();

        hosts.approval.yes = true;
        create("a", "b");
        assertThat(hosts.host("a").ufwRules)
                .containsExactly(
                        "allow proto tcp from 10.1.0.2 to any port 2377",
                        "allow proto udp from 10.1.0.2 to any port 4788,4789",
                        "allow 443/tcp",
                        "allow 53/udp");
        assertThat(hosts.output.toString(StandardCharsets.UTF_8)).contains(hosts.host("a").ufwRules);
        assertThat(hosts.host("b").ufwRules).isEmpty();
    }

    @Test
    void anAddedHostIsAllowedOnTheOtherNodesAndItsClosedPortsAreNamed() throws Exception {
        create("a");
        var port = new PortSpec(
                80, Optional.of(8080), PortSpec.Protocol.TCP, PortSpec.PublishMode.INGRESS, Optional.empty());
        hosts.services.add(Samples.service("web").ports(port).build());
        hosts.host("b").ufw = true;
        assertThatThrownBy(() -> hosts.add("b", "")).hasMessageContaining("a: cannot reach 10.1.0.2:2377");

        hosts.host("a").ufw = true;
        hosts.firewall.ports = "nodes,443";
        assertThat(hosts.add("b", "")).contains("ufw allow 8080/tcp", "from CLIENT to any port 2377");
        assertThat(hosts.host("a").ufwRules).hasSize(2).allMatch(rule -> rule.contains("from 10.1.0.2 "));
        assertThat(hosts.host("b").ufwRules).contains("allow 443/tcp").doesNotContain("allow 8080/tcp");
    }

    @Test
    void aSecondFirewallBehindUfwIsFoundBeforeTheInstallation() {
        hosts.host("a").ufw = true;
        hosts.firewall.ports = "nodes";
        hosts.blocked.add("10.1.0.1:2377");
        assertThatThrownBy(() -> create("a", "b")).hasMessageContainingAll("cannot reach", "provider's firewall");
        assertThat(hosts.changes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65536", "80,", "ssh", "80 443", "80/sctp"})
    void anInvalidPortIsRefused(String ports) {
        hosts.firewall.ports = ports;
        assertRefused("in --open-ports");
    }

    @Test
    void anAddressInAClusterNetworkIsRefusedAndARouteIsAWarning() throws Exception {
        create("a");
        hosts.changes.clear();
        hosts.networks.addNetworksBuilder().setName("shop_default").setSubnet("10.0.0.0/24");
        hosts.host("b").facts = "bridge=docker0 10.0.0.1/24";
        assertThatThrownBy(() -> hosts.add("b", ""))
                .hasMessageContainingAll("docker0", "shop_default", "default-address-pools");
        assertThat(hosts.changes).isEmpty();

        hosts.host("b").facts = "route=10.0.0.0/8";
        assertThat(hosts.add("b", "")).contains("WARNING: b: its route to 10.0.0.0/8 overlaps");
    }

    private void restore(String name) throws Exception {
        setup("").restore(name, SshSessions.parse(List.of("a", "b")), (daemon, address) -> {
            hosts.changes.add("restore");
            var _ = daemon.initCluster(
                    InitClusterRequest.newBuilder().setAdvertiseAddress(address).build());
            hosts.nodes.computeIfPresent(
                    "a",
                    (_, node) -> node.with(Map.of("stackctl.public-address", "production.example.com"), Instant.EPOCH));
        });
    }

    @ParameterizedTest
    @CsvSource({"false, prod", "true, staging"})
    void aNewClusterIsSelectedOnlyIfNoOtherIs(boolean selected, String current) throws Exception {
        var contexts = hosts.context.contexts();
        contexts.create(
                new NamedContexts.NamedContext(
                        "staging", "", SshSessions.parse(List.of("z")).getFirst()),
                Optional.empty());
        if (selected) {
            contexts.use("staging");
        }
        create("a");
        assertThat(contexts.current()).isEqualTo(current);
    }

    @Test
    void aRestoreCreatesAContextButDoesNotSelectIt() throws Exception {
        restore("drill");
        assertThat(hosts.context.contexts().host("drill")).hasToString("ssh://a");
        assertThat(hosts.context.contexts().current()).isEqualTo("default");
    }

    @Test
    void anInterruptedRestoreContinuesButARunningClusterIsNeverReportedAsRestored() throws Exception {
        hosts.host("a").installationFails = true;
        assertThatThrownBy(() -> restore("drill")).hasMessageContaining("same command again");
        assertThatThrownBy(() -> restore("other")).hasMessageContaining("same command again");
        hosts.host("a").installationFails = false;
        hosts.host("b").joinFails = true;
        assertThatThrownBy(() -> restore("drill")).hasMessageContaining("node add --manager");
        hosts.host("b").joinFails = false;
        addManager("a");
        addManager("b");
        assertThat(hosts.changes).containsOnlyOnce("restore").endsWith("join MANAGER 10.1.0.2");
        assertThat(hosts.nodes.values())
                .map(node -> node.labels().get("stackctl.public-address"))
                .containsExactly("a.example.com", "b.example.com");

        assertThatThrownBy(() -> restore("drill")).hasMessageContaining("already exists");
        assertThatThrownBy(() -> restore("other")).hasMessageContaining("already part of cluster");
    }

    @ParameterizedTest
    @CsvSource({
        "--advertise-addr eth0 --dry-run, need --install",
        "--advertise-addr eth0 --install a, choose the network with --interface",
        "--install tcp://a, invalid host",
        "--install a, cannot read absent.backup",
        "--detach, or --install HOST"
    })
    void aRestoreChecksItsOptionsBeforeItLogsIn(String options, String message) {
        assertThat(hosts.run("a", 1, ("cluster restore absent.backup " + options).split(" ", -1)))
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource({"--yes, restored", "--read-only, drill", "--read-only --new-context mine, mine"})
    void aDrillAndARealRestoreUseDifferentContexts(String options, String expected) throws Exception {
        for (String name : List.of("restored", "drill", "mine")) {
            hosts.run("a", 0, "context", "create", name, "--host", "ssh://a");
        }
        var passphrase = Files.writeString(directory.resolve("passphrase"), "a long enough passphrase");
        String line = "cluster restore --install a --repository /backups --passphrase-file " + passphrase;

        assertThat(hosts.run("a", 1, (line + " " + options).split(" ", -1)))
                .contains("context \"" + expected + "\" already exists");
    }

    private String refusal() {
        return String.valueOf(assertThatThrownBy(() -> create("a")).actual().getMessage());
    }

    @Test
    void aHostOfAnotherClusterIsMigratedOrConnectedToAsRecommended() throws Exception {
        hosts.host("a").facts = "swarm=active";
        assertThat(hosts.follow("a", refusal(), "import --help")).contains("--back");

        hosts.host("a").facts = "state=active";
        hosts.follow("a", refusal(), "context create", "old --host ssh://a");
        assertThat(hosts.context.contexts().host("old")).hasToString("ssh://a");
        assertThat(refusal()).contains("stackctl node add").doesNotContain("leave");
    }

    @Test
    void aHostOfAnotherClusterIsAddedAfterItLeavesAsRecommended() throws Exception {
        create("a");
        hosts.host("b").facts = "state=active";
        var refused = assertThatThrownBy(() -> addManager("b")).actual();
        hosts.follow("b", String.valueOf(refused.getMessage()), "swarm leave");
        assertThat(addManager("b")).isTrue();
    }

    private boolean addManager(String name) throws Exception {
        try (var cluster = hosts.context.connect()) {
            return setup("").add(cluster, SshSessions.parse(List.of(name)), Node.Role.MANAGER, hosts.replace);
        }
    }

    @Test
    void aReinstalledFirstHostRejoinsInsteadOfStartingASecondCluster() throws Exception {
        create("a", "b", "c");
        hosts.nodes.remove("a");
        hosts.changes.clear();

        assertThatThrownBy(() -> create("a", "b", "c")).hasMessageNotContaining("leave");
        var message = refusal();
        assertThat(hosts.changes).isEmpty();

        hosts.follow("b", message, "context update", "MANAGER -> b");
        assertThat(hosts.context.host()).hasToString("ssh://b");
        addManager(PrintedCommand.in(message, "node add --manager --context")[5]);
        assertThat(hosts.changes).containsExactly("install a", "join MANAGER 10.1.0.1");
    }

    @Test
    void theNameOfALostClusterIsFreeOnlyAfterItsContextIsRemoved() throws Exception {
        hosts.host("a").installationFails = true;
        assertThat(refusal()).contains("same command again");
        hosts.host("a").installationFails = false;
        create("a");
        hosts.nodes.clear();

        hosts.follow("a", refusal(), "context rm");
        assertThat(create("a")).isTrue();
    }

    @Test
    void theSecondOfTwoHostsIsAddedAsAWorkerAsRecommended() throws Exception {
        hosts.approval.dryRun = true;
        create("a", "b");
        assertThat(PrintedCommand.in(hosts.output.toString(StandardCharsets.UTF_8), "node add"))
                .hasSize(2);

        hosts.output.reset();
        hosts.approval.dryRun = false;
        create("a");
        try (var cluster = hosts.context.connect()) {
            setup("").add(cluster, SshSessions.parse(List.of("b")), Node.Role.WORKER, hosts.replace);
        }
        assertThat(hosts.changes).endsWith("join WORKER 10.1.0.2");
        assertThat(hosts.output.toString(StandardCharsets.UTF_8)).doesNotContain("WARNING");
    }
}
