package io.stackctl.e2e;

import static io.stackctl.e2e.SoakStack.qualified;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.CliRun;
import io.stackctl.e2e.SoakStack.Standby;
import io.stackctl.fixtures.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The steps of the soak test. Each follows the manual, and leaves three managers and a settled stack. */
final class SoakOperator {
    private static final String STACK = SoakStack.NAME;
    private static final String TIMEOUT = "--timeout=3m";

    private final LabCluster lab;
    private final SoakCluster cluster;
    private final SoakClient client;
    private final SoakLedger ledger;
    private final Path directory;
    private final SoakStack stack;
    private final SoakProject project;
    private final Function<String, CliRun> deployRole;
    private int images;

    /** {@code commands} is the number of commands, from the first, during which the leader can be lost. */
    record Step(String name, int commands, Consumer<Random> action) {}

    /** Deploys the stack and the project, and starts the client. */
    SoakOperator(LabCluster lab, SoakCluster cluster, SoakClient client, SoakLedger ledger, Path directory) {
        this.lab = lab;
        this.cluster = cluster;
        this.client = client;
        this.ledger = ledger;
        this.directory = directory;
        SoakImages.loadPostgres(lab.lab());
        stack = new SoakStack(pushImage());
        project = new SoakProject(directory.resolve("project"), stack.image.reference());
        deploy();
        deployProject();
        deployRole = lab.member(1).pipeline(directory, STACK);
        cluster.run(
                "backup",
                "repository",
                "add",
                "--passphrase-file=" + cluster.manager().write("passphrase", "correct horse battery staple"),
                "nas",
                directory.resolve("repository").toString());
        client.startDatabaseWriters(SoakStack.DATABASE_PORTS);
        client.startFileWriters(SoakStack.FILES_PORTS);
        client.startFileWriters(List.of(SoakProject.PORT));
    }

    List<Step> steps() {
        return List.of(
                new Step("rename", 1, this::rename),
                new Step("failing-rename", 1, this::failingRename),
                new Step("rename-volume", 3, _ -> renameVolume()),
                new Step("mount", 1, _ -> edit(() -> stack.extraMount = !stack.extraMount)),
                new Step("nested-mount", 1, _ -> edit(() -> stack.nestedMount = !stack.nestedMount)),
                new Step("external", 1, _ -> edit(() -> stack.external = !stack.external)),
                new Step("project", 1, this::editProject),
                new Step("canary", 2, random -> canary(random, () -> {})),
                new Step("standby", 1, _ -> toggleStandby()),
                new Step("failover", 2, this::failOver),
                new Step("drain", 2, this::drain),
                new Step("move", 1, this::move),
                new Step("import", 4, this::exportAndImport),
                new Step("restore", 2, this::backUpAndRestore),
                new Step("image", 2, _ -> updateImage()),
                new Step("rollback", 3, _ -> rollBackToPrunedImage()),
                new Step("demote", 2, this::demoteAndPromote),
                new Step("rejoin", 4, this::leaveAndRejoin),
                new Step("reboot", 1, this::reboot));
    }

    List<Step> stepsWith(Disturbances faults) {
        return Stream.concat(
                        steps().stream(),
                        Stream.of(
                                new Step(
                                        "stall",
                                        1,
                                        random -> restartsNoTask(() -> faults.stallDisk(anyMember(random), 20))),
                                new Step(
                                        "blip",
                                        1,
                                        random -> restartsNoTask(() -> faults.dropPackets(anyMember(random), 2)))))
                .toList();
    }

    /** Checks that the cluster runs what the files declare, with every acknowledged record. */
    void verify() {
        lab.awaitWhole();
        for (var name : List.of(STACK, SoakProject.NAME)) {
            Await.until(
                    "the last revision of " + name + " has settled",
                    LabCluster.LIMIT,
                    () -> cluster.revision(name, "Result").startsWith("settled"));
        }
        int port = SoakStack.FILES_PORTS.get(stack.port);
        client.verifyDatabase(SoakStack.DATABASE_PORTS.get(stack.port));
        client.verifyFiles(port, stack.stores());
        client.verifyFiles(SoakProject.PORT, SoakProject.STORES);
        assertThat(client.file(port, "/release")).as("the release").isEqualTo("" + stack.release);
        assertThat(client.file(port, "/version")).as("the image's version").isEqualTo("" + stack.image.version());
        assertThat(client.file(SoakProject.PORT, "/site/page"))
                .as("the project's own file")
                .isEqualTo("" + project.release);
        lab.awaitRunning(cluster.manager(), STACK, 4);
        lab.awaitTruth(cluster.manager());
        cluster.query("exec", stack.service(SoakStack.DATABASE_VOLUME), "--", "sh", "-ec", SoakStack.DATABASE_CHECK);
        cluster.query(withFile("diff", "--exit-code"));
    }

    private void restartsNoTask(Runnable disturbance) {
        var before = lab.containers();
        cluster.allowElection();
        disturbance.run();
        verify();
        assertThat(lab.containers()).as("the running containers").isEqualTo(before);
    }

    private void rename(Random random) {
        edit(() -> {
            stack.renames++;
            stack.port = random.nextInt(2);
        });
    }

    private void failingRename(Random random) {
        int port = stack.port;
        stack.renames++;
        stack.port = random.nextInt(2);
        stack.failing = true;
        cluster.run(Set.of(3), withFile("deploy", TIMEOUT, "--on-failure=rollback"));
        stack.renames--;
        stack.port = port;
        stack.failing = false;
    }

    private void renameVolume() {
        var old = stack.uploads;
        var losses = edit(() -> {
            stack.uploads = old.equals("uploads") ? "attachments" : "uploads";
        });
        var recovery = losses.stream()
                .filter(loss -> loss.path("volume").asString().equals(qualified(old)))
                .map(loss -> loss.path("recovery").asString(""))
                .findFirst()
                .orElse("");
        assertThat(recovery).as("the recovery command in %s", losses).contains("stackctl ");
        // If the new volume has been used before, the advice only saves the data, and importing it is the user's
        // choice.
        String script = recovery.contains("volume import")
                ? recovery
                : "cd '%1$s'; rm -f %2$s.tar; %3$s; stackctl volume import --replace %4$s %2$s.tar"
                        .formatted(directory, qualified(old), recovery, qualified(stack.uploads));
        client.paused(() -> {
            cluster.run(script, manager -> shell(manager, script), Set.of(0), () -> false);
            ledger.replace(stack.uploads, ledger.snapshot(old));
        });
        cluster.runUnless(
                () -> cluster.copies().stream().noneMatch(copy -> copy.volume().equals(qualified(old))),
                "volume",
                "rm",
                "--all",
                "--yes",
                qualified(old));
        ledger.forget(old);
    }

    /** Edits the file and deploys it. Returns the plan's losses, which must match the stores that the edit removes. */
    private List<JsonNode> edit(Runnable edit) {
        var before = stack.stores().keySet();
        var mounted = stack.volumes();
        var node = cluster.location(qualified(stack.uploads)).orElseThrow();
        edit.run();
        for (var volume : stack.volumes()) {
            var location = cluster.location(qualified(volume));
            if (!mounted.contains(volume)
                    && location.isPresent()
                    && !location.get().equals(node)) {
                // The service has moved since it last mounted this volume.
                move(qualified(volume), node, "--replace");
            }
        }
        if (stack.external && !mounted.containsAll(stack.volumes())) {
            // An external volume must exist before it is mounted.
            stack.external = false;
        }
        var losses = JsonMapper.shared()
                .readTree(cluster.query(withFile("diff", "-o", "json")))
                .path("data_loss")
                .valueStream()
                .toList();
        assertThat(losses.isEmpty())
                .as("whether the plan from %s to %s has no losses: %s", before, stack.stores(), losses)
                .isEqualTo(stack.stores().keySet().containsAll(before));
        Stream<String> consent = losses.stream()
                .map(loss -> "--accept=detach:" + loss.path("volume").asString());
        cluster.run(
                withFile(Stream.concat(Stream.of("deploy", TIMEOUT), consent).toArray(String[]::new)));
        return losses;
    }

    private void editProject(Random random) {
        project.release++;
        project.nestedMount = random.nextBoolean();
        deployProject();
    }

    private void canary(Random random, Runnable meanwhile) {
        stack.release++;
        cluster.run(withFile("deploy", TIMEOUT, "--canary=1"));
        var canary = cluster.revision(STACK, "Revision");
        BooleanSupplier ended = () -> !cluster.revision(STACK, "Revision").equals(canary)
                || !cluster.revision(STACK, "Result").equals("canary");
        meanwhile.run();
        if (random.nextBoolean()) {
            cluster.runUnless(ended, "promote", TIMEOUT, STACK);
        } else {
            stack.release--;
            cluster.runUnless(ended, "abort", TIMEOUT, STACK);
        }
        if (cluster.disturbed()) {
            // A task that is lost with its node while it is monitored pauses the release.
            deploy();
        }
    }

    private void toggleStandby() {
        edit(() -> stack.standby = stack.standby == Standby.NONE ? Standby.MANUAL : Standby.NONE);
    }

    /** Only this step may lose writes, so failover is automatic only here. */
    private void failOver(Random random) {
        var volume = anyVolume(random);
        boolean automatic = random.nextBoolean();
        var failover = new SoakFailover(lab, cluster, ledger, Instant.now());
        stack.standby = automatic ? Standby.AUTOMATIC : Standby.MANUAL;
        var deployed = deployRole.apply(String.join(" ", withFile("deploy", TIMEOUT)));
        assertThat(deployed.code()).as(deployed.all()).isZero();
        if (random.nextBoolean()) {
            canary(random, () -> failover.loseNodeOf(volume, automatic));
        } else {
            failover.loseNodeOf(volume, automatic);
        }
        stack.standby = Standby.MANUAL;
        deploy();
        removeReplacedVolumes();
        failover.acceptAnnouncedLoss(SoakStack.DATABASE_VOLUME);
        stack.volumes().forEach(failover::acceptAnnouncedLoss);
    }

    private void drain(Random random) {
        var node = anyMember(random).name();
        // Code 6: tasks stay on the node with their volumes.
        cluster.run(
                Set.of(0, 6),
                "node",
                "update",
                "--availability=drain",
                "--wait",
                "--move-volumes=" + random.nextBoolean(),
                node);
        cluster.run("node", "update", "--availability=active", node);
    }

    private void move(Random random) {
        var volume = qualified(anyVolume(random));
        var source = cluster.location(volume).orElseThrow();
        var targets = lab.members().stream()
                .map(Member::name)
                .filter(name -> !name.equals(source))
                .toList();
        move(volume, targets.get(random.nextInt(targets.size())), "--replace");
    }

    private void move(String volume, String node, String option) {
        BooleanSupplier moved = () -> cluster.location(volume).stream().anyMatch(node::equals);
        cluster.runUnless(moved, "volume", "move", option, volume, node, "--accept", "downtime:" + volume);
        assertThat(cluster.location(volume)).as("the node of %s", volume).contains(node);
    }

    private void exportAndImport(Random random) {
        var volume = anyVolume(random);
        var archive = directory.resolve("export.tar");
        var snapshot = new HashMap<String, BitSet>();
        cluster.run("stop", stack.service(volume));
        client.paused(() -> snapshot.putAll(ledger.snapshot(volume)));
        cluster.run(
                "volume export " + qualified(volume),
                manager -> {
                    var _ = archive.toFile().delete();
                    return SoakCluster.cli(manager, "volume", "export", "-o", archive.toString(), qualified(volume));
                },
                Set.of(0),
                () -> false);
        cluster.run("start", stack.service(volume));
        verify();
        client.paused(() -> {
            cluster.run("volume", "import", "--replace", qualified(volume), archive.toString());
            ledger.replace(volume, snapshot);
        });
    }

    /** The backup is taken under load. It must have every record from before it began, and none from after it ended. */
    private void backUpAndRestore(Random random) {
        var volume = anyVolume(random);
        var volumes = volume.equals(SoakStack.DATABASE_VOLUME) ? Set.of(volume) : stack.volumes();
        var before = new HashMap<String, Map<String, BitSet>>();
        volumes.forEach(name -> before.put(name, ledger.snapshot(name)));
        var id = cluster.run("backup", "now", qualified(volume)).out().strip();
        int lastPossible = client.lastRecord();
        verify();
        var node = anyMember(random).name();
        client.paused(() -> {
            // A volume that the service mounted earlier is not in the backup, and would keep its files from changing
            // the node.
            cluster.run(
                    "backup",
                    "restore",
                    "--id",
                    id,
                    "--node",
                    volume.equals(SoakStack.DATABASE_VOLUME)
                            ? node
                            : cluster.location(qualified(volume)).orElseThrow(),
                    qualified(volume));
            before.forEach((name, records) -> ledger.replace(name, records, lastPossible));
        });
        removeReplacedVolumes();
    }

    private void removeReplacedVolumes() {
        cluster.copies().stream()
                .map(SoakCluster.Copy::volume)
                .filter(name -> name.contains(".replaced-"))
                .distinct()
                .forEach(name -> cluster.run("volume", "rm", "--all", "--yes", name));
    }

    private void updateImage() {
        stack.image = pushImage();
        deploy();
    }

    private SoakStack.Image pushImage() {
        SoakImages.buildFiles(cluster.manager(), ++images);
        return new SoakStack.Image(
                cluster.run("image", "push", SoakImages.FILES).out().strip(), images);
    }

    private void rollBackToPrunedImage() {
        var revision = cluster.revision(STACK, "Revision");
        var image = stack.image;
        updateImage();
        lab.members().forEach(SoakImages::prune);
        stack.image = image;
        cluster.run("rollback", TIMEOUT, "--to", revision, STACK);
    }

    private void demoteAndPromote(Random random) {
        var member = anyMember(random);
        cluster.without(member, () -> {
            demote(member);
            cluster.run("node", "promote", member.name());
        });
    }

    private void demote(Member member) {
        cluster.run("node", "demote", member.name());
        Await.until(
                member.name() + " is a worker",
                LabCluster.LIMIT,
                () -> swarmField(member, "ControlAvailable").equals("false")
                        && cluster.query("node", "ls", "--format", "{{.Hostname}}:{{.ManagerStatus}}")
                                .lines()
                                .anyMatch((member.name() + ":")::equals));
    }

    private void leaveAndRejoin(Random random) {
        var withData = cluster.location(qualified(anyVolume(random))).orElseThrow();
        var other = anyMember(random).name();
        var node = random.nextBoolean() ? withData : other;
        var member = lab.member(node);
        var volumes = cluster.copies().stream()
                .filter(copy -> copy.node().equals(node) && copy.status().equals("current"))
                .map(SoakCluster.Copy::volume)
                .toList();
        cluster.without(member, () -> {
            demote(member);
            cluster.run(
                    "swarm leave, on " + node,
                    _ -> member.run("swarm", "leave"),
                    Set.of(0),
                    () -> swarmField(member, "LocalNodeState").equals("inactive"));
            cluster.runUnless(
                    () -> !cluster.query("node", "ls", "--format", "{{.Hostname}}")
                            .contains(node),
                    "node",
                    "rm",
                    "--force",
                    node);
            var token = cluster.query("swarm", "join-token", "-q", "manager");
            cluster.run(
                    "swarm join, on " + node,
                    manager -> member.run(
                            "swarm", "join", "--token", token, "--advertise-addr", member.address(), manager.address()),
                    Set.of(0),
                    () -> swarmField(member, "LocalNodeState").equals("active"));
        });
        // A join that was interrupted can leave a node that never connects.
        var id = swarmField(member, "NodeID");
        cluster.query("node", "ls", "--format", "{{.Hostname}} {{.ID}}")
                .lines()
                .filter(line -> line.startsWith(node + " ") && !line.endsWith(id))
                .forEach(line -> cluster.run("node", "rm", "--force", line.substring(node.length() + 1)));
        lab.awaitWhole();
        for (var volume : volumes) {
            if (cluster.location(volume).filter(node::equals).isEmpty()) {
                move(volume, node, "--use-existing");
            }
        }
    }

    /** Reboots one host or all of them, and updates the tasks while they recover. */
    private void reboot(Random random) {
        var members = random.nextInt(3) == 0 ? lab.members() : List.of(anyMember(random));
        cluster.interrupt(members, true, Duration.ofMillis(random.nextInt(10_000)));
        stack.release++;
        deploy();
    }

    private void deploy() {
        cluster.run(withFile("deploy", TIMEOUT));
    }

    private void deployProject() {
        var file = project.write().toString();
        cluster.run("deploy", TIMEOUT, "--project", "--resolve-image=never", "-c", file, SoakProject.NAME);
    }

    private String[] withFile(String... command) {
        try {
            var file = Files.writeString(directory.resolve("stack.yml"), stack.yaml());
            return Stream.concat(
                            Stream.of(command),
                            Stream.of("--prune", "--resolve-image=never", "-c", file.toString(), STACK))
                    .toArray(String[]::new);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static CliRun shell(Member manager, String command) {
        var builder = new ProcessBuilder("bash", "-eo", "pipefail", "-c", command).redirectErrorStream(true);
        builder.environment().put("STACKCTL_HOST", "unix://" + manager.socket());
        builder.environment().put("PATH", Member.STACKCTL.getParent() + ":" + System.getenv("PATH"));
        try {
            var process = builder.start();
            process.getOutputStream().close();
            var output = process.inputReader().readAllAsString();
            return new CliRun(process.onExit().join().exitValue(), "", output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String swarmField(Member member, String field) {
        return member.run("info", "-f", "{{.Swarm." + field + "}}").out().strip();
    }

    private Member anyMember(Random random) {
        return lab.members().get(random.nextInt(lab.members().size()));
    }

    private String anyVolume(Random random) {
        return random.nextBoolean() ? SoakStack.DATABASE_VOLUME : stack.uploads;
    }
}
