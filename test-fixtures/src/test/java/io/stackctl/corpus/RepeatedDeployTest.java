package io.stackctl.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.DeployInput;
import io.stackctl.compose.InputTrace;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.Hazard;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.ReportedInputs;
import io.stackctl.spec.StackSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deploys every readable file of the corpus twice on three nodes, and accepts the hazards of the first deploy. Nothing
 * may stop the second. The output lists what stopped the first deploys.
 */
@Tag("corpus")
class RepeatedDeployTest {
    /** Above the measured share, so that only a hazard that stops a whole kind of correct file fails the test. */
    private static final double MOST_WITH_HAZARDS = 0.05;

    private final SortedMap<String, SortedSet<String>> firstRefusals = new TreeMap<>();
    private final List<String> secondRefusals = new ArrayList<>();
    private int cases;
    private int deployed;
    private int withHazards;
    private int withData;

    @Test
    void nothingStopsTheSecondDeployOfAPlainStack() {
        for (CorpusCase one : CorpusReader.readOrSkip()) {
            deployTwice(one, CorpusStack.asPlainStack(one));
        }
        check("plain stacks");
    }

    @Test
    void nothingStopsTheSecondDeployOfAProject(@TempDir Path root) throws IOException {
        for (CorpusCase one : CorpusReader.readOrSkip()) {
            if (one.id().matches("\\d{4}(\\+env)?")) {
                var directory = Files.createDirectories(root.resolve(one.id()).resolve("p1/p2/p3"));
                deployTwice(one, CorpusStack.asProject(one, directory));
            }
        }
        check("projects");
    }

    private void deployTwice(CorpusCase one, CorpusStack stack) {
        cases++;
        switch (stack) {
            case CorpusStack.Read read -> deployTwice(one, read.spec(), options(read));
            case CorpusStack.Unreadable(List<Diagnostic> errors) ->
                noteFirstRefusal("error " + errors.getFirst().code(), one.id());
        }
    }

    private void deployTwice(CorpusCase one, StackSpec stack, DeployOptions options) {
        var cluster = new PlannedCluster(stack);
        switch (cluster.plan(stack, options)) {
            case Planned.Refused(var reasons) -> {
                noteFirstRefusal("refusal " + reasons.getFirst().getClass().getSimpleName(), one.id());
                return;
            }
            case Planned.Accepted(var plan) -> {
                plan.hazards()
                        .forEach(hazard ->
                                noteFirstRefusal("hazard " + hazard.token() + " (" + hazard.harm() + ")", one.id()));
                withHazards += plan.hazards().isEmpty() ? 0 : 1;
                cluster.apply(plan);
            }
        }
        deployed++;
        withData += cluster.hasLocatedVolumes() ? 1 : 0;
        List<String> obstacles = switch (cluster.plan(stack, options)) {
            case Planned.Refused(var reasons) ->
                reasons.stream().map(Refusal::message).toList();
            case Planned.Accepted(var plan) ->
                plan.hazards().stream().map(Hazard::harm).toList();
        };
        obstacles.forEach(obstacle -> secondRefusals.add(one.id() + ": " + obstacle));
    }

    /** Reports the files and variables that determine each service's settings, so that their hazards apply too. */
    private static DeployOptions options(CorpusStack.Read read) {
        var supplied = new TreeMap<String, List<DeployInput>>();
        var missing = new TreeMap<String, List<DeployInput>>();
        for (var spec : read.spec().services()) {
            String service = spec.name().substring(CorpusStack.NAME.length() + 1);
            var settings = new LinkedHashMap<InputTrace.Use, List<String>>();
            read.loaded()
                    .inputs()
                    .of(service)
                    .forEach(
                            (setting, uses) -> uses.forEach(use -> settings.computeIfAbsent(use, _ -> new ArrayList<>())
                                    .add(setting)));
            var present = new ArrayList<DeployInput>();
            var absent = new ArrayList<DeployInput>();
            settings.forEach((use, determined) ->
                    (use.supplied() ? present : absent).add(new DeployInput(use.kind(), use.name(), determined)));
            supplied.put(service, present);
            missing.put(service, absent);
        }
        var inputs = new ReportedInputs(
                supplied,
                missing,
                List.of(),
                false,
                List.of(),
                ReportedInputs.AbsentVariables.NONE,
                List.of(),
                Optional.empty());
        return new DeployOptions(
                false,
                true,
                Optional.empty(),
                Optional.empty(),
                10,
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                inputs,
                List.of(),
                false);
    }

    private void noteFirstRefusal(String reason, String id) {
        firstRefusals.computeIfAbsent(reason, _ -> new TreeSet<>()).add(id);
    }

    private void check(String what) {
        String summary = "corpus, %s deployed twice: %d of %d cases, %d with data on a node, %d with a hazard at first"
                .formatted(what, deployed, cases, withData, withHazards);
        System.out.println(summary);
        firstRefusals.forEach((reason, ids) -> System.out.printf(
                "%5d  %s: %s%n",
                ids.size(), reason, String.join(" ", ids.stream().limit(12).toList())));
        assertThat(secondRefusals).as(summary).isEmpty();
        assertThat(deployed).as(summary).isGreaterThan(cases / 2);
        assertThat(withData).as(summary).isGreaterThan(deployed / 10);
        assertThat((double) withHazards / deployed).as(summary).isLessThan(MOST_WITH_HAZARDS);
    }
}
