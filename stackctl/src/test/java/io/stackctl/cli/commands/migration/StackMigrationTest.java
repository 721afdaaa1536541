package io.stackctl.cli.commands.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.FakeCluster;
import io.stackctl.cli.Samples;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import io.stackctl.cli.wait.WaitOptions;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.Immutable;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.LegacyText;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackMigrationTest {
    @ParameterizedTest
    @CsvSource({"imported from a Docker swarm, 1", "an unrelated deploy, 0"})
    void beforeTheOldStackIsStoppedOnlyAnImportedStackIsRemoved(String message, int removals) throws Exception {
        try (var cluster = new FakeCluster();
                var client = ClusterClient.over(cluster.channel())) {
            cluster.revisions.add(new StackRevision(
                    1,
                    Samples.START,
                    "tester",
                    message,
                    Optional.empty(),
                    Optional.empty(),
                    RevisionServices.of(new TreeMap<>()),
                    List.of(),
                    List.of(),
                    List.of(),
                    StackRevision.Result.ROLLING,
                    Optional.empty(),
                    Optional.empty(),
                    "",
                    Optional.empty(),
                    LegacyText.revisionOrigin(1, message, false),
                    Immutable.emptyMap(),
                    List.of()));
            cluster.states.add(Samples.status(100, StackPhase.SETTLED));
            var out = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
            var context = new CommandContext(
                    new Terminal(out, out, InputStream.nullInputStream(), false, false),
                    Map.of("USER", "tester"),
                    InstantSource.fixed(Samples.START),
                    _ -> client,
                    new GlobalOptions());
            // Without services, docker is never run.
            var old = new OldSwarm(
                    new DockerCli("unused", Map.of()),
                    "old",
                    "node",
                    new TreeMap<>(),
                    List.of(),
                    new TreeMap<>(),
                    new TreeMap<>(),
                    new TreeMap<>());

            new StackMigration(context, client, old, "demo", new WaitOptions()).rollBack();

            assertThat(cluster.tokens).hasSize(removals);
        }
    }
}
