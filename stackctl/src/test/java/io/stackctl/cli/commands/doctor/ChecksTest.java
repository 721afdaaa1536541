package io.stackctl.cli.commands.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.ListedProblems;
import io.stackctl.cli.client.Responses;
import io.stackctl.cli.client.state.BackupOverview;
import io.stackctl.cli.client.state.Diagnosis;
import io.stackctl.cli.listing.OutOfSyncNodes;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeCondition;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.SyncLag;
import io.stackctl.cluster.reason.Advice;
import io.stackctl.cluster.reason.SyncState;
import io.stackctl.policy.Permission;
import io.stackctl.policy.Violation;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Remedy;
import io.stackctl.spec.Platform;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.proto.DiagnoseReply;
import io.stackctl.wire.proto.OtherManagerMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChecksTest {
    private static final Instant NOW = Instant.ofEpochSecond(1_800_000_000);

    @TempDir
    private Path directory = Path.of("");

    private void write(String file, String text) throws IOException {
        var path = directory.resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, text);
    }

    private static List<String> problems(List<Finding> found) {
        return found.stream()
                .filter(finding -> finding.level() != Finding.Level.OK)
                .map(finding -> finding.level() + " " + finding.check())
                .toList();
    }

    private List<Finding> host() {
        return new KernelChecks(directory.resolve("proc"), directory.resolve("sys")).run(42);
    }

    @Test
    void aHostThatHasEverythingHasNoProblem() throws Exception {
        write("proc/filesystems", "nodev\tproc\nnodev\toverlay\n");
        write("proc/sys/net/ipv4/ip_forward", "1\n");
        write("proc/42/environ", "A=b\0INVOCATION_ID=7\0");
        write("proc/42/cgroup", "0::/system.slice/stackd.service\n");
        write("sys/fs/cgroup/cgroup.controllers", "cpu");
        write("sys/module/bridge/x", "");
        write("sys/module/nf_tables/x", "");
        assertThat(problems(host())).isEmpty();
    }

    @Test
    void whatAHostLacksIsReportedWithARemedy() {
        assertThat(problems(host()))
                .containsExactly(
                        "FAIL cgroups",
                        "WARN overlay",
                        "WARN bridge",
                        "WARN packet filter",
                        "WARN forwarding",
                        "WARN supervisor");
        assertThat(host())
                .filteredOn(finding -> finding.level() != Finding.Level.OK)
                .allSatisfy(finding -> assertThat(finding.remedy()).isNotEmpty());
    }

    @Test
    void aRouteIntoAPoolOfAddressesIsNamedUnlessItIsOfABridge() throws Exception {
        write("proc/net/route", """
                Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask\tMTU\tWindow\tIRTT
                eth0\t00000000\t0101A8C0\t0003\t0\t0\t0\t00000000\t0\t0\t0
                eth0\t0000090A\t00000000\t0001\t0\t0\t0\t0000FFFF\t0\t0\t0
                br-1\t0001000A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0
                """);
        write("sys/class/net/br-1/bridge/x", "");
        var routes = new RouteChecks(directory.resolve("proc"), directory.resolve("sys"));
        assertThat(routes.run(List.of("10.0.0.0/8")))
                .isEqualTo(
                        Finding.warn(
                                "address pool",
                                "10.9.0.0/16 on eth0 overlaps 10.0.0.0/8",
                                "a container network may be allocated these addresses: give networks unused subnets (ipam in the compose file); for a new swarm, choose another pool with swarm init --default-addr-pool"));
        assertThat(routes.run(List.of("10.9.7.0/24")).level()).isEqualTo(Finding.Level.WARN);
        assertThat(routes.run(List.of("172.30.0.0/16", "10.10.0.0/16")).level()).isEqualTo(Finding.Level.OK);
    }

    @Test
    void managersThatDoNotSeeEachOtherLagOrHaveAnotherTimeAreNamed() {
        var good = seen("m2", 0, 100, List.of());
        assertThat(managers(seen("m1", 0, 100, List.of(to(good))), 100)).isEmpty();
        var late = seen("m2", 7, 90, List.of(closed("m1", "no response within 2 s")));
        var requested = seen("m1", 0, 100, List.of(to(late), closed("m3", "Connection refused")));
        assertThat(managers(requested, 100))
                .containsExactly("FAIL way m1 to m3", "FAIL way m2 to m1", "WARN clock of m2", "WARN log of m2");
        assertThat(managers(seen("m1", 0, 100, List.of(to(good))), 0)).isEmpty();
    }

    @Test
    void aDeniedCallIsDistinguishedFromABlockedConnection() throws DecodeException {
        var peer = OtherManagerMessage.newBuilder().setNodeId("m2").setProblem("Permission denied");

        assertThat(remedy(peer.setDenied(false))).startsWith("start the daemon on m2");
        assertThat(remedy(peer.setProblem("reworded").setDenied(true))).startsWith("m2 is running");
    }

    private static String remedy(OtherManagerMessage.Builder peer) throws DecodeException {
        var diagnosis = Diagnosis.of(
                DiagnoseReply.newBuilder().setNodeId("m1").addOthers(peer).build());
        var nodes = new Responses.Nodes(List.of(), "m1", "m1", List.of(), List.of(), Grant.ADMIN);
        List<Finding> findings = new ManagerChecks(nodes, diagnosis, diagnosis).run();
        return findings.stream()
                .filter(finding -> finding.check().equals("way m1 to m2"))
                .findFirst()
                .orElseThrow()
                .remedy();
    }

    @Test
    void aForbiddenSettingIsShownApartFromItsRemedy() throws DecodeException {
        var needs = new Permission(Permission.Kind.BIND, "/srv");
        var violation = new Violation(Violation.SERVICES, "web", "volumes", "", needs);
        var reply = DiagnoseReply.newBuilder().addViolations(violation.text()).build();
        assertThat(DeployRoleChecks.of(Diagnosis.of(reply)))
                .containsExactly(Finding.warn(
                        "deploy role",
                        "service web uses the host path /srv, which no deploy grant for its stack permits",
                        "if that is not intended, change or remove the service; otherwise an admin can permit it"
                                + " with --allow " + needs.text()));
    }

    private static Diagnosis seen(String node, int ahead, long revision, List<Diagnosis.Peer> others) {
        return new Diagnosis(node, NOW.plusSeconds(ahead), revision, others, false, List.of());
    }

    private static Diagnosis.Peer to(Diagnosis reply) {
        return new Diagnosis.Peer(reply.node(), "", false, NOW, NOW, Optional.of(reply));
    }

    private static Diagnosis.Peer closed(String node, String problem) {
        return new Diagnosis.Peer(node, problem, false, NOW, NOW, Optional.empty());
    }

    /** Checks the managers. The leader is m1, which was previously at revision {@code led}. */
    private static List<String> managers(Diagnosis now, long led) {
        var before = seen("m1", 0, led, List.of());
        return problems(new ManagerChecks(
                        new Responses.Nodes(List.of(), "m1", "m1", List.of(), List.of(), Grant.ADMIN), before, now)
                .run());
    }

    @Test
    void aDirectoryThatOthersReadIsAFailure() throws Exception {
        write("raft/key", "secret");
        var key = directory.resolve("raft/key");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(problems(new DataDirectoryChecks(directory, NOW).run())).contains("FAIL permissions");
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        assertThat(problems(new DataDirectoryChecks(directory, NOW).run())).doesNotContain("FAIL permissions");
        assertThat(new DataDirectoryChecks(directory, NOW).run())
                .extracting(Finding::check)
                .contains("disk space", "disk speed", "permissions");
    }

    @Test
    void aCertificateIsHeldAgainstTheClock() throws Exception {
        var checks = new DataDirectoryChecks(directory, NOW);
        assertThat(checks.certificate(NOW.plus(Duration.ofDays(30)), true).level())
                .isEqualTo(Finding.Level.OK);
        assertThat(checks.certificate(NOW.plus(Duration.ofDays(3)), true).level())
                .isEqualTo(Finding.Level.WARN);
        var worker = checks.certificate(NOW.minusSeconds(1), true);
        assertThat(worker.level()).isEqualTo(Finding.Level.FAIL);
        assertThat(worker.remedy()).contains("swarm join --token").doesNotContain("leave");
        assertThat(checks.certificate(NOW.minusSeconds(1), false).remedy())
                .startsWith("keep the daemon running")
                .contains("Do not leave the swarm");
        write("certificates/swarm-node.pem", "nothing");
        assertThat(problems(checks.run())).contains("FAIL certificate");
    }

    /**
     * The suggested commands must work: a manager has to be demoted before removal, and an ambiguous name needs the ID.
     */
    @Test
    void aNodeThatIsDownIsTakenOutByCommandsThatAreTaken() {
        var worker = node("w1", Node.Role.WORKER, Node.State.DOWN, 1, true);
        var found = cluster("id-m1", manager("m1", Node.State.READY), manager("m2", Node.State.DOWN), worker);
        assertThat(found)
                .extracting(Finding::remedy)
                .anyMatch(remedy -> remedy.endsWith("stackctl node demote m2, then stackctl node rm m2"))
                .anyMatch(remedy -> remedy.endsWith("remove the node: stackctl node rm w1"));
        assertThat(cluster(
                        "id-m1",
                        manager("m1", Node.State.READY),
                        worker,
                        manager("m2", Node.State.READY).with(worker.description(), NOW)))
                .extracting(Finding::remedy)
                .anyMatch(remedy -> remedy.endsWith("stackctl node rm id-w1"));
    }

    private static Node node(String name, Node.Role role, Node.State state, int formats, boolean engine) {
        return new Node(
                new NodeId("id-" + name),
                1,
                role,
                Node.Availability.ACTIVE,
                new TreeMap<>(),
                new Node.Description(
                        name,
                        new Platform("linux", "x86_64"),
                        1,
                        1,
                        new TreeMap<>(),
                        formats,
                        engine
                                ? Optional.of(new Node.Engine("28.0.0", "1.44", new TreeMap<>(), List.of(), List.of()))
                                : Optional.empty()),
                new Node.NodeStatus(
                        state, state == Node.State.DOWN ? "no session with its daemon" : "", name + ":2377"),
                NOW,
                NOW);
    }

    private static Node manager(String name, Node.State state) {
        return node(name, Node.Role.MANAGER, state, 1, true);
    }

    private static List<Finding> cluster(String leader, Node... nodes) {
        var silent = Stream.of(nodes)
                .filter(node -> node.status().state() == Node.State.DOWN)
                .map(node -> node.id().value())
                .toList();
        var listed = new Responses.Tasks(List.of(), Map.of(), List.of(nodes), List.of(), Set.of());
        List<Problem> problems = ListedProblems.of(List.of(), listed, BackupOverview.NONE, NOW);
        var checks = new ClusterChecks(
                new Responses.Nodes(List.of(nodes), "id-m1", leader, silent, List.of(), Grant.ADMIN), problems);
        var findings = new ArrayList<>(checks.run(address -> {
            if (address.startsWith("m3")) {
                throw new IOException("connection refused");
            }
        }));
        problems.stream().map(ProblemFindings::of).forEach(findings::add);
        return findings;
    }

    @Test
    void threeManagersThatAreThereGiveNoProblemButForOneThatIsNotReached() {
        var found = cluster(
                "id-m1",
                manager("m1", Node.State.READY),
                manager("m2", Node.State.READY),
                manager("m3", Node.State.READY));
        assertThat(problems(found)).containsExactly("FAIL reach m3");
        assertThat(found).extracting(Finding::check).doesNotContain("reach m1");
    }

    @Test
    void aNodeThatIsBehindIsNamed() {
        var behind = node("w1", Node.Role.WORKER, Node.State.READY, 1, true)
                .with(
                        new Node.NodeStatus(
                                Node.State.READY, SyncLag.BEHIND.message(), "", Optional.empty(), SyncState.EXCLUDED),
                        NOW);

        assertThat(problems(cluster("id-m1", manager("m1", Node.State.READY), behind)))
                .containsExactly("WARN managers", "FAIL node w1");
    }

    @Test
    void aNodeThatIsOutOfSyncIsShownWithTheCauseItReported() {
        var ready = node("w1", Node.Role.WORKER, Node.State.READY, 1, true);
        var failing = ready.with(ready.description().withSyncError("nft failed:\nno such file"), NOW);
        var behind = failing.with(
                new Node.NodeStatus(
                        Node.State.READY, SyncLag.BEHIND.message(), "", Optional.empty(), SyncState.EXCLUDED),
                NOW);
        var expected = "out of sync: DNS and load balancer updates are not being applied; the node gets no new tasks"
                + "; cause: nft failed: no such file";

        assertThat(cluster("id-m1", manager("m1", Node.State.READY), behind))
                .extracting(Finding::text)
                .contains(expected);
        assertThat(OutOfSyncNodes.warnings(List.of(failing, behind)))
                .containsExactly("WARNING: node w1 is " + expected);
    }

    @Test
    void eachConditionIsOneFindingWithItsRemedy() {
        var conditions = List.of(
                new NodeCondition(NodeCondition.Kind.ENGINE, Advice.of("no response", "start it"), NOW),
                new NodeCondition(NodeCondition.Kind.DISK_LOW, Advice.of("little space", "delete files"), NOW));
        var worker = node("w1", Node.Role.WORKER, Node.State.READY, 1, false).withConditions(conditions, NOW);

        assertThat(cluster("id-m1", manager("m1", Node.State.READY), worker))
                .filteredOn(finding -> finding.check().equals("node w1"))
                .containsExactly(
                        Finding.fail("node w1", "engine: no response", "start it"),
                        Finding.warn("node w1", "disk-low: little space", "delete files"));
    }

    @Test
    void aNodeThatIsDownIsReportedWithSinceAndWhy() {
        var found = cluster(
                "id-m1",
                manager("m1", Node.State.READY),
                manager("m2", Node.State.READY),
                manager("m4", Node.State.DOWN));
        assertThat(problems(found)).containsExactly("WARN managers", "FAIL node m4");
        assertThat(found)
                .filteredOn(finding -> finding.check().equals("node m4"))
                .extracting(Finding::text)
                .containsExactly("down since " + NOW + ": no session with its daemon");
    }

    @Test
    void oneManagerTwoManagersNoLeaderOldDaemonsAndMissingEnginesAreReported() {
        assertThat(problems(cluster("id-m1", manager("m1", Node.State.READY)))).containsExactly("WARN managers");
        assertThat(problems(cluster("id-m1", manager("m1", Node.State.READY), manager("m2", Node.State.READY))))
                .containsExactly("WARN managers");
        assertThat(problems(cluster("", manager("m1", Node.State.READY)))).containsExactly("FAIL managers");
        assertThat(problems(cluster(
                        "id-m1",
                        node("m1", Node.Role.MANAGER, Node.State.READY, 2, true),
                        node("w1", Node.Role.WORKER, Node.State.READY, 1, false))))
                .containsExactly("WARN managers", "FAIL node w1", "WARN versions");
    }

    @Test
    void aQuarantineFailsOnlyForAdminsAndAVolumeWaitForEveryRole() {
        var viewer = new Grant(Grant.Role.VIEW, List.of("shop"), List.of());
        assertThat(level(ProblemKind.QUARANTINED, Grant.ADMIN)).isEqualTo(Finding.Level.FAIL);
        assertThat(level(ProblemKind.QUARANTINED, viewer)).isEqualTo(Finding.Level.WARN);
        assertThat(level(ProblemKind.VOLUME_WAIT, viewer)).isEqualTo(Finding.Level.FAIL);
    }

    private static Finding.Level level(ProblemKind kind, Grant grant) {
        var problem = new Problem(kind, "id", Problem.Severity.CRITICAL, "shop", "shop", "", Remedy.NONE);
        return ProblemFindings.forRole(problem, grant).level();
    }
}
