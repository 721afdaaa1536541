package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.Commands;
import io.stackctl.fixtures.engine.TestImages;
import io.stackctl.fixtures.lab.Lab;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deploys one file to a real swarm and to stackctl on the same two hosts, and compares the answers for every form of name. */
@Tag("cluster")
class SwarmDnsComparisonTest {
    /** With {@code dnsrr}, because swarm mode's virtual IPs need IPVS, which not every kernel has. */
    private static final String STACK = """
services:
  peer:
    image: %1$s
    hostname: "peer-{{.Node.Hostname}}"
    networks: {front: {aliases: [member, member.example.test]}, back: {}}
    deploy: {mode: global, endpoint_mode: dnsrr}
  client:
    image: %1$s
    networks: [front]
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname == host1]}}
networks:
  front: {ipam: {config: [{subnet: 10.71.1.0/24}]}}
  back: {ipam: {config: [{subnet: 10.71.2.0/24}]}}
""".formatted(TestImages.ECHO);

    private static final String FRONT = "10\\.7[12]\\.1\\..*";

    /** Capitals stand for what differs between deploys; each is also asked with a network name appended. */
    private static final List<String> NAMES = List.of(
            "peer",
            "demo_peer",
            "Demo_Peer",
            "member",
            "member.example.test",
            "tasks.peer",
            "tasks.demo_peer",
            "tasks.member",
            "peer-host1",
            "peer-host2",
            "CONTAINER1",
            "CONTAINER2",
            "ID1",
            "ID2",
            "demo_peer.1",
            "missing");

    @Test
    void everyFormOfNameResolvesAsInSwarmMode() {
        // Names that are not the cluster's are refused at once by each host's own loopback address.
        var lab = Lab.start(2, List.of("--dns", "127.0.0.1"));
        try (var cluster = new LabCluster(lab, 1)) {
            var swarm = inSwarmMode(cluster);
            assertThat(swarm)
                    .containsEntry("peer-host2", "ADDRESS2")
                    .containsEntry("ID2", "ADDRESS2")
                    .containsEntry("CONTAINER2.demo_front", "ADDRESS2")
                    .containsEntry("PTR ADDRESS2", "CONTAINER2.demo_front")
                    .containsEntry("peer.demo_back", "");

            var ours = LabCluster.found(lab, 1);
            // An engine that leaves a swarm sometimes keeps one of its networks, and with it the subnet.
            ours.deployed(ours.member(1), "demo", STACK.replace("10.71.", "10.72."));

            assertThat(responds(ours, "")).containsExactlyInAnyOrderEntriesOf(swarm);
            var remote = LabTask.of(ours.member(2), "demo_peer").addresses().getFirst();
            assertThat(LabTask.of(ours.member(1), "demo_peer").run("nslookup -type=ptr " + remote))
                    .as("busybox's form, which swarm mode does not answer")
                    .anyMatch(line -> line.contains("name = demo_peer."));
            var embedded = responds(ours, DnsQueries.EMBEDDED);
            // The engine answers for a local container itself, with its own name for the network.
            assertThat(embedded.remove("PTR ADDRESS1")).startsWith("CONTAINER1.");
            swarm.remove("PTR ADDRESS1");
            assertThat(embedded).containsExactlyInAnyOrderEntriesOf(swarm);
        }
    }

    private static SortedMap<String, String> inSwarmMode(LabCluster hosts) {
        var manager = hosts.member(1);
        var worker = hosts.member(2);
        docker(manager, "swarm", "init", "--advertise-addr", manager.host().address());
        var token = docker(manager, "swarm", "join-token", "-q", "worker").getFirst();
        assertThat(docker(worker, "swarm", "join", "--token", token, manager.address()))
                .contains("This node joined a swarm as a worker.");
        var output = docker(
                manager,
                "stack",
                "deploy",
                "--resolve-image",
                "never",
                "-c",
                manager.write("swarm.yml", STACK).toString(),
                "demo");
        Await.until(
                "swarm mode runs the stack: " + output,
                LabCluster.LIMIT,
                () -> containers(manager) == 2 && containers(worker) == 1);
        var client = new DnsQueries(LabTask.of(manager, "demo_client"));
        Await.until(
                "swarm mode resolves both peers",
                LabCluster.LIMIT,
                () -> client.addresses("tasks.peer").size() == 2);

        var responses = responds(hosts, "");

        for (var member : List.of(worker, manager)) {
            docker(member, "swarm", "leave", "--force");
            Await.until("the swarm's containers are gone", LabCluster.LIMIT, () -> containers(member) == 0);
        }
        return responses;
    }

    private static int containers(Member member) {
        return member.host().engine().containers().size();
    }

    /** The client's answer for each name, with placeholders for the peers' names, IDs and addresses. */
    private static SortedMap<String, String> responds(LabCluster cluster, String server) {
        var values = new TreeMap<String, String>();
        for (var member : cluster.members()) {
            var peer = LabTask.of(member, "demo_peer");
            int number = member.host().number();
            values.put("ID" + number, peer.name());
            values.put(
                    "CONTAINER" + number,
                    docker(member, "inspect", "--format", "{{.Name}}", peer.container())
                            .getFirst()
                            .substring(1));
            values.put(
                    "ADDRESS" + number,
                    peer.addresses().stream()
                            .filter(address -> address.matches(FRONT))
                            .findFirst()
                            .orElseThrow());
        }
        var client = new DnsQueries(LabTask.of(cluster.member(1), "demo_client"), server);
        var responses = new TreeMap<String, String>();
        var queries = new TreeMap<String, String>();
        for (var name : NAMES) {
            for (var suffix : List.of("", ".demo_front", ".demo_back")) {
                queries.put(name + suffix, values.getOrDefault(name, name) + suffix);
            }
        }
        var records = client.addresses(List.copyOf(queries.values()));
        queries.forEach((form, name) ->
                responses.put(form, withPlaceholders(records.getOrDefault(name, List.of()), values)));
        for (var address : List.of("ADDRESS1", "ADDRESS2")) {
            responses.put(
                    "PTR " + address, withPlaceholders(client.names(values.getOrDefault(address, address)), values));
        }
        return responses;
    }

    private static String withPlaceholders(List<String> records, SortedMap<String, String> values) {
        return records.stream()
                .map(text -> values.entrySet().stream()
                        .filter(entry -> text.equals(entry.getValue()) || text.startsWith(entry.getValue() + "."))
                        .map(entry ->
                                entry.getKey() + text.substring(entry.getValue().length()))
                        .findFirst()
                        .orElse(text))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    private static List<String> docker(Member member, String... arguments) {
        return Commands.output(Stream.concat(
                        Stream.of(
                                Commands.path("docker", "docker.io"),
                                "-H",
                                member.host().engine().address()),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }
}
