package io.stackctl.cli.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.Responses.DeployResult;
import io.stackctl.cluster.Revision;
import io.stackctl.outage.Downtime;
import io.stackctl.report.Expectation;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExpectationTest {
    @Test
    void aRetriedDeployMayHaveChangedAnyService() {
        Expectation retried = withoutSteps(true);

        assertThat(retried.changes("shop_web")).isTrue();
        assertThat(retried.forRollback().changes("shop_web")).isTrue();
    }

    @Test
    void anUnchangedDeployHasChangedNoService() {
        assertThat(withoutSteps(false).changes("shop_web")).isFalse();
    }

    private static Expectation withoutSteps(boolean changed) {
        return new DeployResult(new Revision(7), 2, changed, List.of(), List.of(), List.of(), List.of(), Downtime.NONE)
                .expectation();
    }
}
