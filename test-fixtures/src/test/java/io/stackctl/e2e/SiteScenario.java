package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes each of three managers away from sites that are being written to. A test and a benchmark share it. */
public final class SiteScenario {
    private final LabCluster cluster;
    private final SiteOptions options;
    private final Results results;
    private final List<SiteClient> clients = new ArrayList<>();
    private final Instant start = Instant.now();

    /** Receives the measurements. */
    public interface Results {
        void add(String row, String column, String unit, double value);

        default void add(String row, String column, Duration time) {
            add(row, column, "s", time.toMillis() / 1000.0);
        }
    }

    private SiteScenario(LabCluster cluster, SiteOptions options, Results results) {
        this.cluster = cluster;
        this.options = options;
        this.results = results;
    }

    /** After a failure, the logs are in {@code target/lab/site}. */
    public static void run(SiteOptions options, Results results) throws IOException {
        try (var cluster = LabCluster.found(3, 0)) {
            var scenario = new SiteScenario(cluster, options, results);
            try {
                scenario.runPhases();
            } catch (RuntimeException | AssertionError failure) {
                scenario.log("failed: " + failure);
                scenario.recordState();
                throw failure;
            } finally {
                scenario.clients.forEach(SiteClient::close);
                cluster.keepLogs("site");
            }
        }
    }

    private void runPhases() throws IOException {
        Optional<StandbySite> standby = Optional.empty();
        if (options.sites().contains("standby")) {
            standby = Optional.of(new StandbySite(cluster));
            deploy(standby.get());
        }
        boolean failures =
                options.phases().contains("power") || options.phases().contains("partition");
        if (failures && options.sites().contains("patroni")) {
            deploy(new PatroniSite(cluster));
        }
        verify(cluster.members());
        if (options.phases().contains("power")) {
            eachNode("Power loss", member -> member.host().powerOff(), SiteScenario::boot);
        }
        if (options.phases().contains("partition")) {
            var fabric = cluster.lab().fabric();
            eachNode("Partition", member -> fabric.cut(member.host()), _ -> fabric.heal());
        }
        for (var client : clients) {
            results.add("All failures: acknowledged writes", client.site().name(), "", client.acknowledged());
            results.add("All failures: writes lost, as announced", client.site().name(), "", client.lost());
        }
        standby.ifPresent(StandbySite::checkPrompts);
        if (standby.isPresent()
                && (options.phases().contains("cost") || options.phases().contains("drain"))) {
            runLargePhases(standby.get());
        }
    }

    private void runLargePhases(StandbySite site) throws IOException {
        // Patroni's replicas would stay on a drained node, and take CPU time from the measured database.
        while (clients.size() > 1) {
            var other = clients.removeLast();
            other.close();
            other.site().stacks().forEach(stack -> cluster.member(1).good("rm", stack));
        }
        log("filling the database");
        var cost = new StandbyCost(cluster, site, results);
        cost.fill(options.mebibytes());
        if (options.phases().contains("cost")) {
            cost.measure();
        } else {
            cost.resumeCopies();
        }
        if (options.phases().contains("drain")) {
            drainEachNode(site, clients.getFirst());
        }
    }

    /** The database's node goes last, after that of its standby. Any other order makes more full copies. */
    private void drainEachNode(StandbySite site, SiteClient client) {
        var database = cluster.member(site.awaitRedundancy());
        var lastLoss = site.lastLoss(database);
        var last = List.of(cluster.member(site.standbyNode()), database);
        var order = new ArrayList<>(cluster.members());
        order.sort(Comparator.comparingInt(last::indexOf));
        for (var member : order.subList(order.size() - options.rounds(), order.size())) {
            site.awaitRedundancy();
            log("draining " + member.name());
            var since = Instant.now();
            member.good("node", "update", "--availability=drain", "--wait", member.name());
            member.host().powerOff();
            verify(cluster.managersBut(member));
            boot(member);
            cluster.leader().good("node", "update", "--availability=active", member.name());
            cluster.awaitWhole();
            verify(cluster.members());
            results.add(
                    outageRow("Drain and reboot", member.equals(database)),
                    site.name(),
                    client.longestGap(since, member));
        }
        site.checkCertificate();
        assertThat(site.lastLoss(database))
                .as("the last failover, which no drain may cause")
                .isEqualTo(lastLoss);
    }

    private static String outageRow(String event, boolean hadDatabase) {
        return event + " of " + (hadDatabase ? "the database's node" : "another node") + ": time without writes";
    }

    private void deploy(Site site) throws IOException {
        log("deploying " + site.name());
        var client = new SiteClient(cluster, site);
        clients.add(client);
        site.deploy();
        client.start();
    }

    /** Nodes with a database go first, so that as many rounds as possible need a failover. */
    private void eachNode(String event, Consumer<Member> takeDown, Consumer<Member> bringBack) {
        var remaining = new ArrayList<>(cluster.members());
        var databases = awaitRedundancy();
        for (int round = 0; round < options.rounds(); round++) {
            var before = databases;
            var victim = Collections.min(remaining, Comparator.comparingInt(member -> rank(member, before)));
            remaining.remove(victim);
            log("%s of %s; the databases are on %s".formatted(event, victim.name(), before));
            var since = Instant.now();
            takeDown.accept(victim);
            var survivors = cluster.managersBut(victim);
            cluster.awaitDown(survivors.getFirst(), victim);
            verify(survivors);
            log("writes are back");
            bringBack.accept(victim);
            databases = awaitRedundancy();
            verify(cluster.members());
            for (int index = 0; index < clients.size(); index++) {
                var client = clients.get(index);
                results.add(
                        outageRow(event, before.get(index).equals(victim.name())),
                        client.site().name(),
                        client.longestGap(since, victim));
            }
        }
    }

    private static int rank(Member member, List<String> databases) {
        return databases.contains(member.name()) ? databases.indexOf(member.name()) : databases.size();
    }

    /** Returns the node of each client's database. */
    private List<String> awaitRedundancy() {
        cluster.awaitWhole();
        return clients.stream().map(client -> client.site().awaitRedundancy()).toList();
    }

    private void verify(List<Member> members) {
        for (var client : clients) {
            client.awaitWrites(members);
            client.verify(members.getFirst());
        }
    }

    private static void boot(Member member) {
        member.powerOn();
        member.host().engine().awaitResponse();
        member.awaitDaemon();
    }

    private void log(String text) {
        System.out.printf("%4d s  %s%n", Duration.between(start, Instant.now()).toSeconds(), text);
    }

    private void recordState() throws IOException {
        var text = new StringBuilder();
        var commands = new ArrayList<>(List.of("node ls", "volume ls"));
        for (var client : clients) {
            text.append(client.lastErrors()).append('\n');
            for (var stack : client.site().stacks()) {
                commands.addAll(List.of("ps --no-trunc " + stack, "logs --tail 150 " + stack));
            }
        }
        var leader = cluster.leader();
        commands.forEach(command -> text.append(command)
                .append(": ")
                .append(leader.run(command.split(" ", -1)).all()));
        Files.writeString(
                Files.createDirectories(Path.of("target", "lab", "site")).resolve("state.log"), text);
    }
}
