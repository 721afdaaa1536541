package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.Planned;
import io.stackctl.simulation.operator.OperatorScenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class RestartWarningTest {
    private final ReleaseSteps steps = new ReleaseSteps(OperatorScenario.ofNodes(1));

    @Test
    void aProjectsServiceWithoutARestartPolicyIsNamedOnce() {
        String[] project = {
            "web good:1 lifecycle no-restart", "db good:1 lifecycle",
        };
        assertThat(warnings(project)).singleElement().asString().startsWith("a crash leaves a_web stopped");

        steps.deploy(project);
        assertThat(warnings("web good:2 lifecycle no-restart")).isEmpty();
    }

    @Test
    void aServiceThatLosesItsRestartsByBecomingPartOfAProjectIsNamed() {
        steps.deploy("web good:1");

        assertThat(warnings("web good:1 lifecycle no-restart"))
                .anyMatch(warning -> warning.startsWith("a crash leaves a_web stopped"));
    }

    @Test
    void anAwaitedMigrationAndAnExplicitPolicyNeedNoWarning() {
        assertThat(warnings(
                        "migrate good:1 lifecycle one-shot",
                        "web good:1 lifecycle depends_on=migrate condition=COMPLETED"))
                .isEmpty();
        assertThat(warnings("web good:1 no-restart")).isEmpty();
    }

    private List<String> warnings(String... services) {
        var deploy = ReleaseSteps.deploy(ReleaseSteps.file("a", services), 0);
        return ((Planned.Accepted) steps.scenario.operator.handlers.preview(deploy))
                .plan()
                .warnings();
    }
}
