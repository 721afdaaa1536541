package io.stackctl.spec.project;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.plan.FieldChange;
import io.stackctl.plan.SpecDiff;
import io.stackctl.plan.Specs;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ProjectLabelsTest {
    private static final ServiceSpec RELEASED = Specs.service("shop_db");
    private static final ServiceSpec LAPTOP = Specs.labels(RELEASED, ProjectLabels.ORIGIN, "/home/shop");
    private static final ServiceSpec NAMED = RELEASED.withLabels(
            new TreeMap<>(Map.of(ProjectLabels.ORIGIN, "/home/shop", ProjectLabels.CONTAINER_NAME, "db")));

    @Test
    void neitherAnUpgradeNorAnotherCheckoutIsAChange() {
        assertThat(differ(RELEASED, NAMED)).isFalse();
        assertThat(differ(LAPTOP, Specs.labels(RELEASED, ProjectLabels.ORIGIN, "/builds/shop")))
                .isFalse();
        assertThat(differ(LAPTOP, NAMED)).isTrue();
    }

    @Test
    void theRestartKeyIsAChangeOnlyIfBothClientsRecordIt() {
        ServiceSpec omitted = withRestartKey(ProjectLabels.RESTART_OMITTED);
        ServiceSpec stated = withRestartKey(ProjectLabels.RESTART_STATED);

        for (ServiceSpec ofOlderClient : List.of(RELEASED, LAPTOP)) {
            assertThat(differ(ofOlderClient, omitted)).isFalse();
            assertThat(differ(stated, ofOlderClient)).isFalse();
            assertThat(SpecDiff.between(ofOlderClient, stated).fields()).isEmpty();
        }
        assertThat(differ(omitted, stated)).isTrue();
        assertThat(stated.keepsTasksOf(omitted)).isTrue();
        assertThat(SpecDiff.between(omitted, stated).fields())
                .extracting(FieldChange::path)
                .containsExactly("restart");
    }

    private static ServiceSpec withRestartKey(String value) {
        return RELEASED.withLabels(
                new TreeMap<>(Map.of(ProjectLabels.ORIGIN, "/home/shop", ProjectLabels.RESTART_KEY, value)));
    }

    private static boolean differ(ServiceSpec one, ServiceSpec other) {
        return !ProjectLabels.comparableWith(other, one).equals(ProjectLabels.comparableWith(one, other));
    }
}
