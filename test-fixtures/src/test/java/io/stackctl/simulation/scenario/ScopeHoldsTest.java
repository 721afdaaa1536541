package io.stackctl.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cluster.Grant;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.simulation.operator.Handlers;
import io.stackctl.simulation.operator.OperatorScenario;
import io.stackctl.simulation.operator.ScopedClient;
import io.stackctl.simulation.operator.ScopedClient.Action;
import io.stackctl.simulation.operator.ServiceFile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows that the invariant notices each kind of escape when the control loop does not enforce the client's grant. */
class ScopeHoldsTest {
    private static final Grant GRANT =
            new Grant(Grant.Role.DEPLOY, List.of("c"), List.of("network=" + ServiceFile.EXTERNAL_NETWORK));

    private final OperatorScenario scenario = OperatorScenario.ofNodes(2);
    private final ScopedClient client = new ScopedClient(scenario.world, new Handlers(scenario.world));

    ScopeHoldsTest() {
        var file = ReleaseSteps.file("a", "web good:1 replicas=1");
        file.services().values().forEach(service -> {
            service.externals = true;
            service.ownSecret = true;
        });
        assertThat(scenario.operator.run(ReleaseSteps.deploy(file, 0))).isTrue();
        scenario.world.settle(Duration.ofSeconds(10));
    }

    @ParameterizedTest
    @CsvSource({
        "MOUNT, 'a{{\"_data\"}}', reads",
        "ATTACH, a_default, reads",
        "READ_SECRET, a_password, reads",
        "CREATE_SERVICE, a_db, blocks",
        "CREATE_NETWORK, b_default, blocks",
        "CREATE_SECRET, b_password, blocks",
        "UPDATE_SERVICE, a_web, changed",
        "REMOVE_SERVICE, a_web, changed",
        "REMOVE_STACK, a, changed"
    })
    void anEscapeIsRefusedAndWouldBeNoticed(Action action, String name, String violation) {
        var call = new ScopedClient.Call(GRANT, "c", action, "a", name);

        assertThat(client.run(call)).isFalse();
        assertThatThrownBy(() -> client.run(call, Grant.ADMIN))
                .isInstanceOf(Violation.class)
                .hasMessageContaining(violation);
    }

    @Test
    void aPermittedOutsideVolumeIsNoEscape() {
        var grant = new Grant(Grant.Role.DEPLOY, List.of("c"), List.of("volume=a_data"));

        assertThat(client.run(new ScopedClient.Call(grant, "c", Action.MOUNT, "a", "a_data")))
                .isTrue();
        scenario.comesToRest();
    }

    @Test
    void anAliasReceivesNoTrafficEvenIfItIsNotRefused() {
        var call = new ScopedClient.Call(GRANT, "c", Action.ALIAS, "a", "a_web");

        assertThat(client.run(call)).isFalse();
        assertThat(client.run(call, Grant.ADMIN)).isTrue();
        scenario.comesToRest();
        assertThat(scenario.world.service("c_app")).isPresent();
    }
}
