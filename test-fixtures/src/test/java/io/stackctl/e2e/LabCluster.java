package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.fixtures.Await;
import io.stackctl.fixtures.lab.Lab;
import io.stackctl.node.control.ContainedBugs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A cluster on the hosts of a lab: the first few are managers, the others workers. */
public final class LabCluster implements AutoCloseable {
    /** Long enough for five engines and daemons on a two-core host. */
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private final Lab lab;
    private final List<Member> members;
    private final int managers;

    /** One line of {@code node ls}. */
    public record NodeLine(String id, String name, String status, String availability, String managerStatus) {
        public boolean ready() {
            return status.equals("Ready");
        }

        public boolean leads() {
            return managerStatus.equals("Leader");
        }
    }

    /** One line of {@code ps}. */
    public record TaskLine(String id, String name, String node, String desired, String current, String error) {
        public boolean wanted() {
            return desired.equals("Running");
        }

        public boolean running() {
            return wanted() && current.startsWith("Running");
        }
    }

    LabCluster(Lab lab, int managers) {
        this.lab = lab;
        this.managers = managers;
        this.members = lab.hosts().stream().map(Member::new).toList();
    }

    /**
     * Creates a cluster with managers on hosts 1 to {@code managers} and workers on the rest, and waits until all are
     * ready.
     */
    public static LabCluster found(int managers, int workers) {
        return found(Lab.start(managers + workers), managers);
    }

    public static LabCluster found(Lab lab, int managers) {
        return found(new LabCluster(lab, managers));
    }

    /** Creates a cluster that runs the earlier version built in {@code tree}. */
    public static LabCluster found(Lab lab, int managers, Path tree) {
        var cluster = new LabCluster(lab, managers);
        cluster.members.forEach(member -> member.install(tree));
        return found(cluster);
    }

    static LabCluster found(LabCluster cluster) {
        try {
            cluster.members.forEach(Member::startDaemon);
            cluster.members.forEach(Member::awaitDaemon);
            var first = cluster.member(1);
            first.good("swarm", "init", "--advertise-addr", first.address());
            cluster.members.stream().skip(1).forEach(newcomer -> cluster.join(first, newcomer));
            cluster.awaitWhole();
            return cluster;
        } catch (RuntimeException | Error failure) {
            cluster.keepLogs("founding");
            cluster.close();
            throw failure;
        }
    }

    /** A manager advertises its address; a worker lets the managers detect it. */
    public void join(Member manager, Member newcomer) {
        boolean manages = newcomer.host().number() <= managers;
        var role = manages ? "manager" : "worker";
        var token = manager.good("swarm", "join-token", "-q", role).strip();
        var command = new ArrayList<>(List.of("swarm", "join", "--token", token));
        if (manages) {
            command.addAll(List.of("--advertise-addr", newcomer.address()));
        }
        command.add(manager.address());
        assertThat(newcomer.good(command.toArray(String[]::new)))
                .contains("This node joined a swarm as a " + role + ".");
    }

    public Lab lab() {
        return lab;
    }

    /** Returns the member with that host number, starting at 1. */
    public Member member(int number) {
        return members.get(number - 1);
    }

    Member member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public List<Member> members() {
        return members;
    }

    public List<Member> managers() {
        return members.subList(0, managers);
    }

    public List<Member> workers() {
        return members.subList(managers, members.size());
    }

    /** The leader, according to the reachable managers. */
    public Member leader() {
        return Await.value(
                "a leader is elected",
                LIMIT,
                () -> managers().stream().flatMap(this::led).findFirst());
    }

    private Stream<Member> led(Member requested) {
        return nodes(requested).values().stream()
                .filter(NodeLine::leads)
                .flatMap(line -> members.stream().filter(member -> member.name().equals(line.name())));
    }

    /** All managers except the given one. */
    public List<Member> managersBut(Member member) {
        return managers().stream().filter(other -> other != member).toList();
    }

    /** The {@code node ls} output of one member, by host name; empty if it does not respond. */
    public Map<String, NodeLine> nodes(Member requested) {
        var lines = new TreeMap<String, NodeLine>();
        if (!requested.daemonRuns()) {
            return lines;
        }
        var run = requested.run(
                "node", "ls", "--format", "{{.ID}}|{{.Hostname}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}");
        if (run.code() == 0) {
            run.out()
                    .lines()
                    .map(line -> line.split("\\|", -1))
                    .forEach(cells ->
                            lines.put(cells[1], new NodeLine(cells[0], cells[1], cells[2], cells[3], cells[4])));
        }
        return lines;
    }

    /** One member's {@code node ls} line for another; fails if it does not respond. */
    public NodeLine node(Member requested, Member member) {
        return nodes(requested).values().stream()
                .filter(line -> line.name().equals(member.name()))
                .findFirst()
                .orElseThrow();
    }

    /** The {@code ps} output of one member for a stack; empty if it does not respond. */
    public List<TaskLine> tasks(Member requested, String stack) {
        var run = requested.run(
                "ps",
                "--no-trunc",
                "--format",
                "{{.ID}}|{{.Name}}|{{.Node}}|{{.DesiredState}}|{{.CurrentState}}|{{.Error}}",
                stack);
        return run.code() != 0
                ? List.of()
                : run.out()
                        .lines()
                        .map(line -> line.split("\\|", -1))
                        .map(LabCluster::taskLine)
                        .toList();
    }

    private static TaskLine taskLine(String[] cells) {
        return new TaskLine(cells[0], cells[1], cells[2], cells[3], cells[4], cells[5]);
    }

    /** The tasks whose desired and current states are running, by host, according to a manager. */
    Map<String, List<String>> runningByHost(Member requested, String stack) {
        var byHost = new TreeMap<String, List<String>>();
        tasks(requested, stack).stream()
                .filter(TaskLine::running)
                .forEach(task -> byHost.computeIfAbsent(task.node(), _ -> new ArrayList<>())
                        .add(task.id()));
        return byHost;
    }

    /** The tasks with running containers, by host, according to the engines. */
    public Map<String, Set<String>> containers() {
        var byHost = new TreeMap<String, Set<String>>();
        members.stream()
                .filter(member -> member.host().isOn())
                .forEach(member -> byHost.put(member.name(), member.tasksRunning()));
        return byHost;
    }

    /** Waits until the engines run exactly the desired tasks, each once. */
    void awaitTruth(Member requested) {
        Await.until("the engines run exactly the desired tasks", LIMIT, () -> {
            var output = new TreeMap<String, Set<String>>();
            containers().keySet().forEach(host -> output.put(host, new TreeSet<>()));
            stacks(requested)
                    .forEach(stack -> runningByHost(requested, stack)
                            .forEach((host, tasks) -> output.computeIfAbsent(host, _ -> new TreeSet<>())
                                    .addAll(tasks)));
            return output.equals(containers());
        });
    }

    private static List<String> stacks(Member requested) {
        return requested.run("ls", "--format", "{{.Name}}").out().lines().toList();
    }

    /** Deploys and waits until the stack has settled. */
    public CliRun deploy(Member requested, String stack, String compose) {
        var file = requested.write(stack + ".yml", compose);
        return requested.run("deploy", "--timeout", "5m", "-c", file.toString(), stack);
    }

    public void deployed(Member requested, String stack, String compose) {
        var run = deploy(requested, stack, compose);
        assertThat(run.code()).as(run.all()).isZero();
    }

    /** Waits until the stack has exactly that many desired tasks and all of them run. */
    public void awaitRunning(Member requested, String stack, int count) {
        Await.until(count + " tasks of " + stack + " run", LIMIT, () -> {
            var wanted =
                    tasks(requested, stack).stream().filter(TaskLine::wanted).toList();
            return wanted.size() == count && wanted.stream().allMatch(TaskLine::running);
        });
    }

    void awaitDown(Member requested, Member victim) {
        Await.until(victim.name() + " is down", LIMIT, () -> {
            var node = nodes(requested).get(victim.name());
            return node != null && node.status().equals("Down");
        });
    }

    /** Waits until every node is ready and all managers are voters. */
    public void awaitWhole() {
        var leader = leader();
        Await.until("all nodes are ready: " + nodes(leader), LIMIT, () -> {
            var nodes = nodes(leader());
            return nodes.size() == members.size()
                    && nodes.values().stream()
                            .allMatch(
                                    node -> node.ready() && node.availability().equals("Active"))
                    && nodes.values().stream()
                                    .filter(node -> !node.managerStatus().isEmpty())
                                    .count()
                            == managers;
        });
    }

    /** Repairs whatever a test broke and removes all stacks. */
    public void restore() {
        lab.fabric().heal();
        for (var member : members) {
            if (!member.host().isOn()) {
                member.powerOn();
                continue;
            }
            if (!member.host().engine().runs()) {
                member.host().engine().start();
            }
            if (!member.daemonRuns()) {
                member.startDaemon();
            }
        }
        members.forEach(member -> member.host().engine().awaitResponse());
        members.forEach(Member::awaitDaemon);
        var leader = leader();
        nodes(leader).values().stream()
                .filter(node -> !node.availability().equals("Active"))
                .forEach(node -> leader.good("node", "update", "--availability", "active", node.id()));
        awaitWhole();
        stacks(leader()).forEach(stack -> leader().good("rm", stack));
        awaitNoBypassedFirewall(leader());
        Await.until(
                "no container is left",
                LIMIT,
                () -> members.stream().allMatch(member -> member.tasksRunning().isEmpty()));
    }

    /** A node describes itself only now and then, and the firewall of an earlier test would make new ports hazards. */
    private void awaitNoBypassedFirewall(Member leader) {
        var inspect = new ArrayList<>(List.of("node", "inspect", "--pretty"));
        nodes(leader).values().forEach(node -> inspect.add(node.id()));
        Await.until(
                "no node reports a bypassed firewall",
                LIMIT,
                () -> !leader.run(inspect.toArray(String[]::new)).out().contains("bypassing the host's firewall"));
    }

    /** Copies the daemons' logs to {@code target/lab}, because they are deleted with the lab. */
    void keepLogs(String why) {
        var directory = Path.of("target", "lab", why);
        try {
            Files.createDirectories(directory);
            for (var member : members) {
                if (Files.exists(member.log())) {
                    var copy = directory.resolve(member.name() + ".log");
                    Files.copy(member.log(), copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            members.forEach(member -> ContainedBugs.assertNoneIn(member.log()));
        } finally {
            lab.close();
        }
    }
}
