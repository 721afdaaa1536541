package io.stackctl.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Attempts;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.plan.Deploys;
import io.stackctl.plan.Specs;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FileHomesTest {
    private static final Task NEXT = Tasks.task(1, "", Phase.NEW);

    private final Deploys deploys = new Deploys("a", "b", "c");

    @Test
    void aReplacementStaysWithItsFileUnlessItShouldLeaveTheNode() {
        deploys.deploy(Specs.stack("demo", service("web", new Mode.Replicated(3))));
        Task old = Tasks.task(1, "c", Phase.RUNNING);
        Task failing = Tasks.ended(Phase.NEW, Tasks.START, Optional.empty(), new Attempts(5, 5, 0, List.of()));

        assertThat(home("web", old, NEXT)).contains("c");
        assertThat(home("web", Tasks.task(1, "c", Phase.FAILED), NEXT)).contains("c");
        assertThat(home("web", old.leavingForBalance(), NEXT)).isEmpty();
        assertThat(home("web", Tasks.task(1, "c", Phase.REJECTED), NEXT)).isEmpty();
        assertThat(home("web", old, failing)).isEmpty();
    }

    @Test
    void theRejectionOfAnotherVersionDoesNotCountAgainstTheNode() {
        deploys.deploy(Specs.stack("demo", service("web", new Mode.Replicated(1))));
        Task corrected = new Task(
                NEXT.key(),
                NEXT.version().next(),
                NEXT.slot(),
                NEXT.node(),
                NEXT.desired(),
                NEXT.status(),
                NEXT.serving(),
                NEXT.creationOrder(),
                NEXT.createdAt(),
                NEXT.after(),
                NEXT.notBefore(),
                NEXT.attempts(),
                NEXT.addresses(),
                NEXT.waitReason());

        assertThat(home("web", Tasks.task(1, "c", Phase.RUNNING), Tasks.task(1, "c", Phase.REJECTED), corrected))
                .contains("c");
    }

    @Test
    void singleTasksAndJobsJoinTheOtherUsersButReplicasSpread() {
        ServiceSpec web = service("web", new Mode.Replicated(1));
        deploys.deploy(Specs.stack("demo", web));
        deploys.settle();
        deploys.deploy(Specs.stack(
                "demo",
                web,
                service("worker", new Mode.Replicated(1)),
                service("job", new Mode.ReplicatedJob(1, 1)),
                service("proxy", new Mode.Replicated(2)),
                Specs.service("demo_other").withMode(new Mode.Replicated(1))));

        assertThat(home("worker", NEXT)).contains("a");
        assertThat(home("job", Tasks.task(1, "c", Phase.COMPLETE), NEXT)).contains("a");
        assertThat(home("proxy", NEXT)).isEmpty();
        assertThat(home("other", Tasks.task(1, "c", Phase.RUNNING), NEXT)).isEmpty();
    }

    @Test
    void aTaskWithoutHistoryReturnsToTheNodeThatReportsTheFile() {
        deploys.deploy(Specs.stack("demo", service("web", new Mode.Replicated(2))));
        assertThat(home("web", NEXT)).isEmpty();

        Node node = Deploys.node("b");
        deploys.change(
                new Change.PutNode(node.with(node.description().withUnrecordedVolumes(List.of("conf")), Tasks.START)));

        assertThat(home("web", NEXT)).contains("b");

        deploys.settle();
        assertThat(home("web", NEXT)).as("another replica uses that copy").isEmpty();
    }

    /** The last of the slot's tasks is the one to place. */
    private Optional<String> home(String name, Task... tasks) {
        Service service = deploys.state()
                .services()
                .values()
                .filter(candidate -> candidate.name().equals("demo_" + name))
                .findFirst()
                .orElseThrow();
        var slot = new SlotTasks(NEXT.slot(), List.of(tasks));
        return FileHomes.of(deploys.state(), service, slot, slot.newest()).map(NodeId::value);
    }

    private static ServiceSpec service(String name, Mode mode) {
        return Specs.withFilePerNode(Specs.service("demo_" + name).withMode(mode));
    }
}
