package io.stackctl.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.fixtures.NodeBuilder;
import io.stackctl.node.store.LogFormat;
import io.stackctl.plan.Contents;
import io.stackctl.plan.DeployOptions;
import io.stackctl.plan.PlanContext;
import io.stackctl.plan.Planned;
import io.stackctl.plan.Refusal;
import io.stackctl.plan.StackPlanner;
import io.stackctl.spec.StackSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the share of the corpus's public files that {@code --project} takes through loading, its binds and planning.
 * The corpus has no images and few of the projects' other files, so nothing is built or run, and missing files are
 * stubs. With {@code -Dcompose=PATH}, only files count that this Docker Compose accepts.
 */
@Tag("corpus")
class ProjectShareTest {
    /** Below the measured shares, so that only the loss of a whole kind of file fails the test. */
    private static final double LEAST_OF_ALL = 0.8;

    private static final double LEAST_OF_VALID = 0.9;

    @TempDir
    Path root;

    @Test
    void mostPublicFilesDeployAsProjects() throws Exception {
        var compose = System.getProperty("compose", "");
        // Where a case has variables, its later run sets them.
        var cases = new TreeMap<String, CorpusCase>();
        CorpusReader.readOrSkip().stream()
                .filter(one -> one.id().matches("\\d{4}(\\+env)?"))
                .forEach(one -> cases.put(one.id().substring(0, 4), one));
        var refused = new TreeMap<String, List<String>>();
        int counted = 0;
        for (var entry : cases.entrySet()) {
            var source = CorpusReader.DIRECTORY.resolve("cases").resolve(entry.getKey());
            if (compose.isEmpty() || isValid(compose, source, entry.getValue())) {
                counted++;
                var directory =
                        Files.createDirectories(root.resolve(entry.getKey()).resolve("p1/p2/p3"));
                refusal(entry.getValue(), directory)
                        .ifPresent(reason -> refused.computeIfAbsent(reason, _ -> new ArrayList<>())
                                .add(entry.getKey()));
            }
        }
        int accepted = counted - refused.values().stream().mapToInt(List::size).sum();
        System.out.printf(
                "corpus, --project: %d of %d accepted (%.1f%%)%n", accepted, counted, 100.0 * accepted / counted);
        refused.forEach((reason, ids) -> System.out.printf("%5d  %s: %s%n", ids.size(), reason, String.join(" ", ids)));
        assertThat((double) accepted / counted)
                .isGreaterThanOrEqualTo(compose.isEmpty() ? LEAST_OF_ALL : LEAST_OF_VALID);
    }

    private static boolean isValid(String compose, Path source, CorpusCase one)
            throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(compose));
        one.names().forEach(name -> command.addAll(List.of("-f", name)));
        command.addAll(List.of("config", "--quiet"));
        var builder = new ProcessBuilder(command)
                .directory(source.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        one.environment()
                .variables()
                .forEach((name, variable) -> builder.environment().put(name, variable.value()));
        return builder.start().waitFor() == 0;
    }

    private static Optional<String> refusal(CorpusCase one, Path directory) throws IOException {
        return switch (CorpusStack.asProject(one, directory)) {
            case CorpusStack.Read read -> planned(read.spec());
            case CorpusStack.Unreadable(var errors) -> first(errors);
        };
    }

    /** External objects and node labels are the cluster's business, as they are the host's with Compose. */
    private static Optional<String> planned(StackSpec stack) {
        var state = ClusterState.EMPTY.with(
                new Change.PutSettings(ClusterState.EMPTY.settings().withFormat(LogFormat.HIGHEST)));
        for (var name : List.of("one", "two", "three")) {
            state = state.with(new Change.PutNode(NodeBuilder.node(name, 64L << 30, Instant.EPOCH)));
        }
        var ids = new AtomicInteger();
        var context = new PlanContext(Instant.EPOCH, () -> "id" + ids.incrementAndGet(), "", "", Optional.empty());
        return StackPlanner.plan(state, stack, new DeployOptions(false, true), new Contents(new TreeMap<>()), context)
                        instanceof Planned.Refused(var reasons)
                ? reasons.stream()
                        .filter(reason -> !(reason instanceof Refusal.ExternalMissing
                                || reason instanceof Refusal.ContentMissing))
                        .map(reason -> "plan: " + reason.getClass().getSimpleName())
                        .findFirst()
                : Optional.empty();
    }

    private static Optional<String> first(List<Diagnostic> errors) {
        var error = errors.getFirst();
        return Optional.of(error.code().slug() + " (" + error.message().replaceAll("`[^`]*`", "X") + ")");
    }
}
