package io.stackctl.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.e2e.SoakCluster.Fault;
import io.stackctl.e2e.SoakOperator.Step;
import io.stackctl.fixtures.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operates PostgreSQL and two file-writing services on three managers for a given time, and checks every acknowledged
 * write after each step. The seed determines the steps and the faults, but not the cluster's timing.
 */
@Tag("soak")
class SoakTest {
    private final long seed = Long.getLong("soak.seed", new Random().nextInt(1_000_000));
    private final int minutes = Integer.getInteger("soak.minutes", 15);

    /** Comma-separated names of the only steps to run; empty for all. */
    private final String only = System.getProperty("soak.only", "");

    private final Instant start = Instant.now();
    private final Path logs = Path.of("target", "lab", "soak-" + seed).toAbsolutePath();
    private final SoakLog log = new SoakLog(logs.resolve("commands.log"));
    private final SoakLedger ledger = new SoakLedger();

    private record Turn(Step step, boolean losesLeader) {}

    /** Every wait in a step has its own limit. */
    @Test
    @Timeout(value = 30, unit = TimeUnit.DAYS)
    void noAcknowledgedWriteIsLost(@TempDir Path directory) throws IOException {
        Files.createDirectories(logs);
        Files.deleteIfExists(log.file());
        var replay = "./verify soak --seed %d --minutes %d%s"
                .formatted(seed, minutes, only.isEmpty() ? "" : " --only " + only);
        log.print("replay with: " + replay);
        try (var faults = Disturbances.found(3, 0);
                var client = new SoakClient(faults.cluster().lab(), ledger)) {
            var lab = faults.cluster();
            try {
                var cluster = new SoakCluster(lab, log);
                cluster.beginStep(Optional.empty(), 0);
                run(cluster, faults, new SoakOperator(lab, cluster, client, ledger, directory));
            } catch (RuntimeException | AssertionError failure) {
                log.print("FAILED: " + failure);
                recordState(lab);
                throw new AssertionError(
                        "%s%nLogs: %s%nReplay: %s".formatted(failure.getMessage(), logs, replay), failure);
            } finally {
                lab.keepLogs("soak-" + seed);
            }
        }
    }

    private void run(SoakCluster cluster, Disturbances faults, SoakOperator operator) {
        var random = new Random(seed);
        var turns = new ArrayList<Turn>();
        int count = 0;
        operator.verify();
        do {
            if (turns.isEmpty()) {
                turns.addAll(round(operator.stepsWith(faults), random));
            }
            var turn = turns.removeFirst();
            // Each step has its own generator, so that what one step draws cannot shift the later ones.
            var choices = new Random(random.nextLong());
            log.print("step %d: %s (%d writes verified)"
                    .formatted(++count, turn.step().name(), ledger.verified()));
            var fault = Fault.random(choices, turn.step().commands());
            cluster.beginStep(Optional.of(fault).filter(_ -> turn.losesLeader()), choices.nextInt(6));
            turn.step().action().accept(choices);
            operator.verify();
        } while (Instant.now().isBefore(start.plus(Duration.ofMinutes(minutes))));
        log.print("passed: %d steps, %d leader losses, %d acknowledged writes verified, seed %d"
                .formatted(count, cluster.faults(), ledger.verified(), seed));
    }

    /** Every step twice in random order, once with the loss of the leader. Each half of a round has every step. */
    private List<Turn> round(List<Step> all, Random random) {
        var names = all.stream().map(Step::name).toList();
        var selected = only.isEmpty() ? names : List.of(only.split(",", -1));
        assertThat(selected).as("the steps after --only").isSubsetOf(names);
        var first = new ArrayList<Turn>();
        var second = new ArrayList<Turn>();
        for (var name : selected) {
            boolean losesLeader = random.nextBoolean();
            first.add(new Turn(all.get(names.indexOf(name)), losesLeader));
            second.add(new Turn(all.get(names.indexOf(name)), !losesLeader));
        }
        Collections.shuffle(first, random);
        Collections.shuffle(second, random);
        first.addAll(second);
        return first;
    }

    private void recordState(LabCluster lab) {
        var commands = List.of(
                "node ls",
                "volume ls",
                "image ls",
                "history " + SoakStack.NAME,
                "ps --no-trunc " + SoakStack.NAME,
                "ps --no-trunc " + SoakProject.NAME);
        for (var command : commands) {
            log.detail(
                    command + ": " + lab.member(1).run(command.split(" ", -1)).all());
        }
        for (var member : lab.members()) {
            var engine = member.host().engine().address();
            log.detail(member.name() + "\n"
                    + String.join(
                            "\n", Commands.output(Commands.path("docker", "docker.io"), "-H", engine, "ps", "-a")));
        }
    }
}
