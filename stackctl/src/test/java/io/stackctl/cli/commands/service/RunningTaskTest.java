package io.stackctl.cli.commands.service;

import static io.stackctl.cli.Samples.service;
import static io.stackctl.cli.Samples.task;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.Samples;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.CreationOrder;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Revision;
import io.stackctl.report.ServiceState;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.project.ProjectLifecycle;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a service or task name resolves to a running container. */
class RunningTaskTest {
    private static final List<ServiceState> SERVICES = List.of(
            service("api")
                    .task(task(1, Phase.RUNNING).id("demo_web8xyz"))
                    .task(task(2, Phase.RUNNING).id("demo_web9xyz"))
                    .build(),
            service("web")
                    .task(task(1, Phase.FAILED).id("ended"))
                    .task(task(2, Phase.RUNNING).id("second"))
                    .task(task(3, Phase.RUNNING).id("third"))
                    .build(),
            service("idle").build());

    @Test
    void aServiceMeansItsFirstTaskThatRuns() throws CommandException {
        assertThat(found("demo_web")).isEqualTo("second");
        assertThat(found("sid-web")).isEqualTo("second");
        assertThat(found("demo_web.3")).isEqualTo("third");
    }

    @Test
    void aProjectsRolloutPrefersTheNewVersionToAHealthyTask() throws CommandException {
        var rolling = new Progress.Rolling(
                Progress.Direction.FORWARD,
                Samples.START,
                new CreationOrder(new Revision(100), 0),
                Optional.empty(),
                2);
        var stack = service("web")
                .version(2)
                .progress(rolling)
                .task(task(1, Phase.RUNNING).id("old"))
                .task(task(2, Phase.STARTING).version(2).id("new"))
                .build();
        var project = new ServiceState(
                stack.service(),
                ProjectLifecycle.withLifecycleLabel(stack.spec(), false),
                stack.tasks(),
                stack.stackName(),
                Optional.empty(),
                Immutable.emptyMap(),
                Optional.empty(),
                List.of());
        assertThat(RunningTask.find(List.of(project), "demo_web").id().value()).isEqualTo("new");
        assertThat(RunningTask.find(List.of(stack), "demo_web").id().value()).isEqualTo("old");
    }

    @Test
    void aTaskThatIsNotHealthyYetIsUsedWhenNoneIs() throws CommandException {
        var mixed = service("web")
                .task(task(1, Phase.STARTING).id("starting"))
                .task(task(2, Phase.RUNNING).id("healthy"))
                .build();
        var starting = service("db")
                .task(task(1, Phase.PREPARING).id("pulling"))
                .task(task(2, Phase.STARTING).id("initiating"))
                .build();
        var services = List.of(mixed, starting);

        assertThat(RunningTask.find(services, "demo_web").id().value()).isEqualTo("healthy");
        assertThat(RunningTask.find(services, "demo_web.1").id().value()).isEqualTo("starting");
        assertThat(RunningTask.find(services, "demo_db").id().value()).isEqualTo("initiating");
    }

    @Test
    void theBeginningOfAnIdHasToMeanOneTask() throws CommandException {
        assertThat(found("demo_web9")).isEqualTo("demo_web9xyz");
        assertThatThrownBy(() -> found("demo_we")).hasMessageContaining("several task IDs start with demo_we");
    }

    @Test
    void aServiceWhereNothingRunsIsNotCalledUnknown() {
        assertThatThrownBy(() -> found("demo_idle")).hasMessageStartingWith("demo_idle has no running container");
        assertThatThrownBy(() -> found("demo_idel")).hasMessageContaining("did you mean demo_idle?");
    }

    @Test
    void aRunIsOverWithItsLostTaskUnlessThatHadNotBegun() {
        var lost = task(1, Phase.ORPHANED).id("lost").born(100);
        assertThat(isOver(service("run").task(lost).build())).isFalse();
        assertThat(isOver(service("run").task(lost.desired(Desired.SHUTDOWN)).build()))
                .isTrue();
        var again = service("run")
                .task(lost)
                .task(task(1, Phase.STARTING).id("now").born(103))
                .build();
        assertThat(isOver(again)).isFalse();
    }

    private static boolean isOver(ServiceState service) {
        return OneOffTask.current(service.tasks())
                .filter(OneOffTask::isFinished)
                .isPresent();
    }

    private static String found(String name) throws CommandException {
        return RunningTask.find(SERVICES, name).id().value();
    }
}
