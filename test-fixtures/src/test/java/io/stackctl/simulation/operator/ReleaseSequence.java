package io.stackctl.simulation.operator;

import io.stackctl.cluster.StackRevision;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.control.api.SimulatedManager;
import io.stackctl.problem.Problem;
import io.stackctl.problem.ProblemKind;
import io.stackctl.problem.Problems;
import io.stackctl.simulation.engine.Coverage;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.operator.ReportedProgress.Target;
import io.stackctl.simulation.operator.SimulatedShell.Output;
import io.stackctl.spec.ServiceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Deploys a sequence of good and faulty releases of one stack with the real CLI, and compares what users read with what was
 * planted. It must not call the rules in {@code io.stackctl.report} to learn what to expect.
 */
public final class ReleaseSequence implements AutoCloseable {
    private static final String STACK = "shop";
    private static final int RELEASES = 5;
    private static final int ROLLED_BACK = 3;
    private static final int FAILED = 4;

    private final Findings findings = new Findings();
    private final TouchedSlots touched = new TouchedSlots();
    private final List<PlantedRelease> releases = new ArrayList<>();
    private final Map<Long, PlantedRelease> byRevision = new TreeMap<>();
    private final SplittableRandom random;
    private final Coverage coverage;
    private final Path directory;
    private final ReportedCauses causes;
    private final World world;
    private final SimulatedManager manager;
    private final SimulatedShell shell;
    private Optional<PlantedRelease> converged = Optional.empty();

    public ReleaseSequence(long seed, Coverage coverage, Path directory) throws IOException {
        this.random = new SplittableRandom(seed);
        this.coverage = coverage;
        this.directory = directory;
        causes = new ReportedCauses(findings, coverage, releases);
        world = new World(seed, coverage, List.of(causes, touched), false);
        world.calm = true;
        world.observePorts();
        OperatorScenario.formCluster(world, 0, world.state.settings().taskHistory());
        for (int node = 1; node <= PlantedRelease.NODES; node++) {
            world.add(OperatorScenario.upgraded(NodeBuilder.node("m" + node, 1L << 34, Instant.EPOCH)));
        }
        world.settle(Duration.ofSeconds(5));
        manager = new SimulatedManager(world);
        shell = new SimulatedShell(manager, directory);
    }

    public Findings run() throws IOException {
        var shapes = PlantedRelease.Shape.values();
        PlantedRelease.Shape shape = shapes[random.nextInt(shapes.length)];
        for (int version = 1; version <= RELEASES; version++) {
            var release = PlantedRelease.draw(random, version, shape, converged);
            int code = deploy(release);
            if (code == 0 && release.fault() != PlantedFault.NONE) {
                // The stack now has a fault that no release is blamed for.
                break;
            }
            if (code == FAILED && converged.isPresent() && random.nextInt(3) == 0) {
                rollBack(converged.get());
            }
        }
        return findings;
    }

    public String transcript() {
        return shell.transcript();
    }

    private int deploy(PlantedRelease release) throws IOException {
        releases.add(release);
        beginStep(release.toString());
        Path file = Files.writeString(directory.resolve("shop.yml"), release.file());
        var arguments = new ArrayList<>(List.of("deploy", "-c", file.toString()));
        arguments.addAll(release.options());
        arguments.add(STACK);
        long revision = latestRevision() + 1;
        Output output = shell.piped(arguments);
        if (latestRevision() >= revision) {
            byRevision.put(revision, release);
        }
        coverage.count("exit code " + output.code());
        checkProgress(release, output);
        if (output.code() == 0) {
            findings.unless(
                    release.fault() == PlantedFault.NONE || release.fault().concernsPorts(),
                    "a faulty release converges",
                    "");
            checkNoFailure(output);
            converged = Optional.of(release);
        } else if (release.fault() != PlantedFault.NONE && (output.code() == ROLLED_BACK || output.code() == FAILED)) {
            checkFailure(release, output);
        } else {
            findings.unless(false, "a deploy has an unexpected exit code", "exit code " + output.code());
        }
        checkHistory(output.code() == 0 ? 0 : revision);
        return output.code();
    }

    private void rollBack(PlantedRelease restored) {
        beginStep("rollback to " + restored);
        Output output = shell.piped(List.of("rollback", STACK));
        coverage.count("requested rollback");
        findings.unless(output.code() == 0, "a rollback to a good release fails", "exit code " + output.code());
        progress(output, "web").checkRollback(web(restored));
        progress(output, "api").checkRollback(api(restored));
        checkNoFailure(output);
        checkHistory(0);

        long revision = latestRevision();
        Output repeated = shell.piped(List.of("rollback", STACK));
        findings.unless(
                repeated.code() == 0 && latestRevision() == revision,
                "a repeated rollback changes the stack",
                repeated.text());
    }

    private void checkProgress(PlantedRelease release, Output output) {
        Optional<PlantedRelease> restored = converged.filter(_ -> output.code() == ROLLED_BACK);
        // The model does not follow which spec a service that is rolled back alone returns to.
        if (output.code() == 0 || !undoesServicesAlone()) {
            progress(output, "web").checkDeploy(web(release), output.code() == 0, restored.map(ReleaseSequence::web));
        }
        // A job sets no failure action. The default rollback leaves it, so the deploy fails, but it restores the rest.
        boolean leavesJob = output.code() == FAILED
                && release.shape() == PlantedRelease.Shape.JOB
                && release.onFailure().isEmpty();
        progress(output, "api")
                .checkDeploy(
                        api(release), output.code() == 0, (leavesJob ? converged : restored).map(ReleaseSequence::api));
    }

    /** Until a stack has converged, a failed service returns to its previous spec, and no revision records why. */
    private boolean undoesServicesAlone() {
        return converged.isEmpty() && releases.size() > 1;
    }

    private void checkFailure(PlantedRelease release, Output deploy) {
        coverage.count(release.fault().name());
        coverage.count(release.shape().name());
        causes.checkKnown("deploy", ReportedCauses.causeIn(deploy.text()), release, /* mayForget= */ false);
        causes.checkAdvice("deploy", deploy.text(), release, undoesServicesAlone());
        String status = shell.onTerminal("status", STACK).text();
        causes.checkKnown("status", ReportedCauses.causeIn(status), release, undoesServicesAlone());
        causes.checkAdvice("status", status, release, /* mayForget= */ false);
        causes.checkKnown("the notification", notification(), release, undoesServicesAlone());
    }

    private void checkNoFailure(Output command) {
        String output = command.text() + shell.onTerminal("status", STACK).text();
        ReportedCauses.causeIn(output)
                .or(this::notification)
                .ifPresent(cause -> findings.unless(false, "a converged stack has a cause", cause));
    }

    /** Only the revision that has just failed must have a cause, since the tasks of older ones may be gone. */
    private void checkHistory(long justFailed) {
        Output history = shell.onTerminal("history", STACK);
        findings.unless(history.code() == 0, "history fails", history.text());
        for (String entry : history.text().split("\n(?=\\d+ )", -1)) {
            if (!Character.isDigit(entry.charAt(0))) {
                continue;
            }
            long revision = Long.parseLong(entry.substring(0, entry.indexOf(' ')));
            Optional<String> cause = ReportedCauses.causeIn(entry);
            Optional<PlantedRelease> faulty = releaseOf(revision).filter(found -> found.fault() != PlantedFault.NONE);
            if (faulty.isEmpty()) {
                findings.unless(cause.isEmpty(), "history has a cause for a good revision", entry);
            } else if (revision == justFailed) {
                causes.checkKnown("history", cause, faulty.get(), undoesServicesAlone());
            } else {
                cause.ifPresent(text -> causes.checkNotForeign("history", text, faulty.get()));
            }
        }
    }

    /** A failed migration adds a revision that leaves the services as they were, perhaps with an earlier release's fault. */
    private Optional<PlantedRelease> releaseOf(long revision) {
        if (byRevision.containsKey(revision) || revision != latestRevision()) {
            return Optional.ofNullable(byRevision.get(revision));
        }
        ServiceSpec running = world.state.spec(world.service(STACK + "_web").orElseThrow());
        return releases.reversed().stream()
                .filter(release -> release.image().equals(running.container().image()))
                .filter(release -> running.ports().stream().allMatch(port -> port.target() == release.targetPort()))
                .findFirst();
    }

    /** The message that webhooks receive about a failed deploy. */
    private Optional<String> notification() {
        Optional<String> message = Problems.of(world.state, world.now).active().stream()
                .filter(problem -> problem.kind() == ProblemKind.DEPLOY_FAILED)
                .map(Problem::message)
                .findFirst();
        shell.note("notification: " + message.orElse("none"));
        return message;
    }

    private void beginStep(String description) {
        findings.beginStep(description);
        shell.note(description);
        touched.beginCommand();
    }

    private long latestRevision() {
        return world.state
                .stacks()
                .values()
                .flatMap(stack -> stack.current().stream())
                .mapToLong(StackRevision::number)
                .max()
                .orElse(0);
    }

    private ReportedProgress progress(Output output, String service) {
        return new ReportedProgress(findings, coverage, output.text(), service, touched.of(STACK + "_" + service));
    }

    private static Target web(PlantedRelease release) {
        return new Target(release.image(), release.replicas());
    }

    private static Target api(PlantedRelease release) {
        return new Target("shop/api:" + release.apiVersion(), PlantedRelease.API_REPLICAS);
    }

    @Override
    public void close() {
        manager.close();
    }
}
