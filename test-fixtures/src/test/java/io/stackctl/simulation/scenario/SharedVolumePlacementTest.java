package io.stackctl.simulation.scenario;

import static io.stackctl.simulation.scenario.ReleaseSteps.deploy;
import static io.stackctl.simulation.scenario.ReleaseSteps.file;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Task;
import io.stackctl.plan.PlacementPreview;
import io.stackctl.plan.Planned;
import io.stackctl.report.Verdict;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.volume.VolumeAdoption.EngineVolumeState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Services that share a volume get one copy of it wherever their constraints allow, on three nodes. */
@Tag("simulation")
@Tag("seeded")
class SharedVolumePlacementTest {
    private static final String WRITER = "app good:1 replicas=3 volume=data";
    private static final String READER = "web good:2 replicas=1 volume=data read-only";

    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(3));

    @AfterEach
    void rmLeavesNothing() {
        steps.scenario.finish();
    }

    static List<List<String>> firstDeploys() {
        var stacks = new ArrayList<List<String>>();
        for (var kind : List.of("replicas=1 read-only", "replicas=2", "replicas=4", "replicas=1 JOB read-only")) {
            for (var constraint : List.of("", " node=n2")) {
                var sharer = "web good:2 " + kind + constraint;
                for (var order : List.of("", " depends_on=app")) {
                    stacks.add(List.of(WRITER, sharer + order + " volume=data"));
                    stacks.add(List.of(
                            WRITER, "link good:3 replicas=3 volume=data volume=logs", sharer + order + " volume=logs"));
                }
                if (!kind.contains("JOB")) {
                    stacks.add(List.of(WRITER + " depends_on=web", sharer + " volume=data"));
                    stacks.add(List.of(WRITER, sharer + " volume=data depends_on=app pre-deploy=good"));
                }
            }
        }
        return stacks;
    }

    @ParameterizedTest
    @MethodSource("firstDeploys")
    void aFirstDeployCreatesOneCopyAsItsPlanShows(List<String> services) {
        assertOneCopyAfterDeploying(services.toArray(String[]::new));
    }

    static List<String> laterServices() {
        return List.of(
                READER,
                "web good:2 replicas=4 volume=data",
                "web good:2 replicas=4 volume=data volume=logs depends_on=app",
                "web good:2 replicas=1 JOB volume=data read-only");
    }

    @ParameterizedTest
    @MethodSource("laterServices")
    void aWriterThatScalesUpAsAServiceIsAddedKeepsOneCopy(String added) {
        steps.deploy("app good:1 replicas=1 volume=data");

        assertOneCopyAfterDeploying(WRITER, added);
    }

    @Test
    void aWriterThatScalesUpStaysWithItsScheduledJob() {
        var job = "backup good:2 SCHEDULED volume=data read-only";
        steps.deploy("app good:1 replicas=1 volume=data", job);

        assertOneCopyAfterDeploying(WRITER, job);
    }

    @Test
    void aGroupStartsWhereAServiceOutsideItCanShareItsVolume() {
        assertOneCopyAfterDeploying(
                WRITER + " with=db", "db good:3 replicas=1 volume=logs with=app", READER + " node=n2");
    }

    @Test
    void aVolumeIsCreatedWhereTheGroupOfItsReaderCanRun() {
        assertOneCopyAfterDeploying(WRITER, READER + " with=proxy", "proxy good:3 replicas=1 with=web node=n2");

        assertThat(nodes("web")).containsExactly("n2");
    }

    @Test
    void constraintsThatSeparateTwoServicesCreateNoThirdCopy() {
        steps.deploy(WRITER, READER + " node=n1", "worker good:3 replicas=4 volume=data node=n2");

        assertThat(copies("a_data")).containsExactly("n1", "n2");
    }

    @Test
    void aVolumeThatIsAlreadySplitKeepsItsCopiesAndItsTasks() {
        steps.deploy(WRITER);
        var before = nodes("app");
        steps.deploy(WRITER, READER);
        steps.deploy("app good:3 replicas=3 volume=data", READER);

        assertThat(nodes("app")).isEqualTo(before).doesNotHaveDuplicates();
        assertThat(nodes("web")).containsExactly(before.getFirst());
    }

    @Test
    void renamedReplicasKeepTheirCopiesWhenAReaderIsAdded() {
        steps.deploy(WRITER);
        var before = nodes("app");
        steps.deploy("renamed good:1 replicas=3 volume=data", READER);

        assertThat(nodes("renamed")).isEqualTo(before);
    }

    @Test
    void copiesThatExistBeforehandStayInUseAndNoneIsAdded() {
        for (var node : List.of("n1", "n2")) {
            Objects.requireNonNull(steps.world.agents.get(new NodeId(node)))
                    .volumes
                    .foreign
                    .put("a_data", EngineVolumeState.DATA);
        }
        steps.deploy(WRITER, READER);

        assertThat(nodes("app")).containsExactly("n1", "n2", "n1");
    }

    private void assertOneCopyAfterDeploying(String... services) {
        var planned = new Handlers(steps.world).preview(deploy(file("a", services), 0));
        assertThat(planned).isInstanceOf(Planned.Accepted.class);
        PlacementPreview preview = ((Planned.Accepted) planned).plan().placement();
        assertThat(preview.waiting()).isEmpty();
        assertThat(steps.deploy(services)).isInstanceOf(Verdict.Converged.class);

        var home = copies("a_data");
        assertThat(home).hasSize(1);
        assertThat(nodes("app")).hasSize(3).containsOnly(home.getFirst());
        assertThat(preview.volumes()).isNotEmpty().allSatisfy(volume -> {
            assertThat(copies(volume.name())).isEqualTo(home);
            assertThat(Stream.concat(volume.nodes().stream(), volume.newNodes().stream()))
                    .containsExactlyElementsOf(home);
        });
    }

    private List<String> copies(String volume) {
        return steps.world.state.volumes().get(volume).orElseThrow().nodes().stream()
                .map(NodeId::value)
                .toList();
    }

    /** The nodes of the service's tasks, in the order of their slots. */
    private List<String> nodes(String service) {
        return steps.world
                .state
                .tasks()
                .of(steps.world.service("a_" + service).orElseThrow().id())
                .values()
                .filter(task -> task.occupiesSlot() || task.phase() == Phase.COMPLETE)
                .sorted(Comparator.comparing(Task::slot))
                .flatMap(task -> task.node().stream())
                .map(NodeId::value)
                .toList();
    }
}
