package io.stackctl.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.DataLoss;
import io.stackctl.plan.DeployOptions;
import io.stackctl.view.StackPhase;
import io.stackctl.wire.PlanCodec;
import io.stackctl.wire.proto.CreateBackupRequest;
import io.stackctl.wire.proto.PlanMessage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DeployLossesTest {
    private static final String PLAN = "12ab";
    private static final String PROMPT = "press Ctrl-C to cancel";
    private static final String CAUSE = "it is unmounted";
    private static final DataLoss LOSS =
            new DataLoss(DataLoss.Kind.DETACHED, "demo_web", "/data", "demo_data", List.of("n1"), CAUSE, "undo");

    private final FakeCluster cluster = new FakeCluster();
    private final Keyboard keyboard = new Keyboard();

    @TempDir
    private Path directory = Path.of("");

    /** Presses Enter once the pause has begun, and notes what the cluster had received by then. */
    private final class Keyboard extends InputStream {
        private int polls;
        private List<String> requestsDuringPause = List.of();
        private int backupsDuringPause = -1;

        @Override
        public int available() {
            return polls++ == 0 ? 0 : 1;
        }

        @Override
        public int read() {
            requestsDuringPause = requests();
            backupsDuringPause =
                    cluster.backups.received(CreateBackupRequest.class).size();
            return '\n';
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            buffer[offset] = (byte) read();
            return 1;
        }
    }

    @BeforeEach
    void prepare() throws IOException {
        Files.writeString(directory.resolve("compose.yml"), "services: {web: {image: app}}");
        cluster.plan = PlanMessage.newBuilder().setStack("demo").setId(PLAN).build();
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
    void aDeployThatLosesNothingIsOneRequest() {
        assertThat(deploy(0, Map.of(), "").err()).doesNotContain(PROMPT);
        assertThat(requests()).containsExactly(DeployOptions.ANY_LOSSLESS_PLAN);
    }

    @Test
    void aLossIsShownOnceAndTheShownPlanIsApplied() {
        loseData();
        assertThat(deploy(0, Map.of(), "").err())
                .containsSubsequence(CAUSE, PROMPT)
                .containsOnlyOnce(CAUSE);
        assertThat(keyboard.requestsDuringPause).containsExactly(DeployOptions.ANY_LOSSLESS_PLAN, "check");
        assertThat(requests()).endsWith("check", PLAN);
    }

    @Test
    void aBackupWaitsForThePause() {
        loseData();
        deploy(0, Map.of(), " --backup");
        assertThat(keyboard.requestsDuringPause).containsExactly("check");
        assertThat(keyboard.backupsDuringPause).isZero();
        assertThat(cluster.deploys.getLast().getMessage()).contains(FakeBackups.ID);
        assertThat(requests()).containsExactly("check", PLAN);
    }

    @Test
    void aChangeDuringThePauseDeploysNothing() {
        loseData();
        cluster.stalePlans.add(PLAN);
        assertThat(deploy(7, Map.of(), "").err()).contains("changed after the losses were shown");
    }

    @Test
    void anOlderManagerThatRefusesEveryUnknownPlanCausesNoPause() {
        cluster.stalePlans.add(DeployOptions.ANY_LOSSLESS_PLAN);
        assertThat(deploy(0, Map.of(), "").err()).doesNotContain(PROMPT, "stale");
        assertThat(requests()).containsExactly(DeployOptions.ANY_LOSSLESS_PLAN, "check", "");
    }

    @Test
    void theClientFindsAnAddedProjectOptionItself() {
        cluster.stalePlans.add(DeployOptions.ANY_LOSSLESS_PLAN);
        cluster.nodes = List.of(ProjectStandbyTest.upgraded(Samples.NODE_A));
        cluster.services.add(Samples.service("web").build());
        assertThat(deploy(0, Map.of(), " --project --resolve-image never").err())
                .containsSubsequence("from a plain stack to a project", "changes from any to none", PROMPT);
    }

    @Test
    void pipelinesDetachedDeploysAndReviewedPlansGetTheWarningWithoutAPause() {
        loseData();
        assertThat(List.of(
                        deploy(0, Map.of("CI", "true"), ""),
                        deploy(0, Map.of(), " --detach"),
                        deploy(0, Map.of(), " --plan " + PLAN)))
                .allSatisfy(run -> assertThat(run.err()).contains(CAUSE).doesNotContain(PROMPT));
        assertThat(requests()).containsExactly("", "", PLAN);
    }

    private void loseData() {
        cluster.stalePlans.add(DeployOptions.ANY_LOSSLESS_PLAN);
        cluster.plan =
                cluster.plan.toBuilder().addDataLoss(PlanCodec.toMessage(LOSS)).build();
        cluster.deployed = cluster.deployed.toBuilder()
                .addDataLoss(PlanCodec.toMessage(LOSS))
                .build();
    }

    /** The plan ID of each deploy request, and {@code check} for each request for a plan without a rehearsal. */
    private List<String> requests() {
        return cluster.deploys.stream()
                .map(request -> request.getCheckPorts() ? "check" : request.getPlanId())
                .toList();
    }

    private CommandRun deploy(int code, Map<String, String> variables, String options) {
        String line = "deploy demo -c " + directory.resolve("compose.yml") + options;
        var run = CommandRun.interactively(cluster, variables, keyboard, line.split(" ", -1));
        assertThat(run.code()).as(run.err()).isEqualTo(code);
        return run;
    }
}
