package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.DataLoss;
import io.stackctl.plan.Hazard;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.HazardCodec;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.PlanMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the CLI does about hazards. */
class DeployHazardsTest {
    private static final String PLAN = "12ab";
    private static final String PROMPT = "[y/N]";
    private static final String CAUSE = "it is unmounted";
    private static final String TOKEN = "detach:demo_data";
    private static final Map<String, String> PIPELINE = Map.of("CI", "true");
    private static final DataLoss LOSS =
            new DataLoss(DataLoss.Kind.DETACHED, "demo_web", "/data", "demo_data", List.of("n1"), CAUSE, "undo");

    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void prepare() throws IOException {
        write("compose.yml", "services: {web: {image: app}}");
        cluster.plan = PlanMessage.newBuilder()
                .setStack("demo")
                .setId(PLAN)
                .setFrom(1)
                .setTo(2)
                .build();
        cluster.states.add(Samples.status(
                101,
                StackPhase.SETTLED,
                Samples.service("web")
                        .task(Samples.serving(1))
                        .task(Samples.serving(2))
                        .build()));
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aHarmlessDeployIsOneRequest() {

        assertThat(run(0, Map.of(), "", "deploy").err()).doesNotContain(PROMPT);
        assertThat(requests()).containsExactly("");
    }

    @Test
    void aPipelineIsRefusedWhateverItsOptionsAndThePrintedOptionWorks() {
        loseData();
        for (String options :
                List.of("", " --detach", " --plan " + PLAN, " --accept detach:*", " --accept detach:other")) {
            assertThat(run(8, PIPELINE, "y", "deploy" + options).err())
                    .containsSubsequence("refused on ", "nothing was changed", CAUSE, "add: --accept " + TOKEN)
                    .doesNotContain(PROMPT);
        }
        run(0, PIPELINE, "", "deploy --accept " + TOKEN);
    }

    @Test
    void aPersonIsAskedAndOnlyYesAccepts() {
        loseData();
        for (String answer : List.of("", "\n", "n\n")) {
            assertThat(run(8, Map.of(), answer, "deploy").err())
                    .containsSubsequence(CAUSE, PROMPT, "--accept " + TOKEN);
        }
        assertThat(run(0, Map.of(), "y\n", "deploy").err()).containsOnlyOnce(PROMPT);
        assertThat(cluster.deploys.getLast().getAcceptList()).containsExactly(TOKEN);
    }

    @Test
    void theRefusalComesBeforeTheBackup() {
        loseData();
        run(8, PIPELINE, "", "deploy --backup");
        assertThat(requests()).containsExactly("check");
        assertThat(cluster.backups.received(CreateBackupRequest.class)).isEmpty();

        run(0, Map.of(), "y\n", "deploy --backup");
        assertThat(cluster.backups.received(CreateBackupRequest.class)).hasSize(1);
        assertThat(cluster.deploys.getLast().getMessage()).contains(FakeBackups.ID);
    }

    @Test
    void anyOfTheMergedFilesCanAccept() throws IOException {
        loseData();
        write("compose.yml", "{x-accept: ['empty:A'], services: {web: {image: app}}}");
        Path override = write("production.yml", "{x-accept: ['" + TOKEN + "'], services: {}}");
        run(8, PIPELINE, "", "deploy");
        run(0, PIPELINE, "", "deploy -c " + override);
        assertThat(cluster.deploys.getLast().getAcceptList()).containsExactly("empty:A", TOKEN);
    }

    @Test
    void tokensThatAreNoListAreAnErrorInTheFile() throws IOException {
        write("compose.yml", "{x-accept: true, services: {web: {image: app}}}");
        assertThat(run(1, PIPELINE, "", "deploy").err()).contains("compose.yml:1:", "x-accept");
    }

    @Test
    void diffListsHazardsInEveryFormatAndKeepsItsExitCodes() {
        loseData();
        assertThat(run(0, PIPELINE, "", "diff").out())
                .containsSubsequence("would be refused", CAUSE, "--accept " + TOKEN);
        assertThat(run(2, PIPELINE, "", "diff --exit-code -o markdown").out())
                .containsSubsequence("#### Hazards", "--accept " + TOKEN);
        assertThat(run(0, PIPELINE, "", "diff -o json").out())
                .contains("\"token\": \"" + TOKEN + "\"", "\"accepted\": false");
        assertThat(run(0, PIPELINE, "", "diff --accept " + TOKEN).out())
                .contains("accepted " + TOKEN)
                .doesNotContain("refused");
    }

    private void loseData() {
        cluster.plan = cluster.plan.toBuilder()
                .addDataLoss(PlanCodec.toMessage(LOSS))
                .addAllHazards(
                        HazardCodec.toMessages(List.of(new Hazard(Hazard.Kind.DETACH, "demo_data", CAUSE, List.of()))))
                .build();
    }

    /** The plan ID of each deploy request, and {@code check} for each request for a plan without a rehearsal. */
    private List<String> requests() {
        return cluster.deploys.stream()
                .map(request -> request.getCheckPorts() ? "check" : request.getPlanId())
                .toList();
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private CommandRun run(int code, Map<String, String> variables, String typed, String command) {
        String line = command.replaceFirst("^\\w+", "$0 demo -c " + directory.resolve("compose.yml"));
        var keyboard = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        var run = CommandRun.interactively(cluster, variables, keyboard, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }
}
