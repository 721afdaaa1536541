package io.stackctl.node.dataplane;

import static io.stackctl.node.dataplane.SharedNetwork.address;
import static io.stackctl.node.dataplane.SharedNetwork.healthy;
import static io.stackctl.node.dataplane.SharedNetwork.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.node.dataplane.rules.StartingTasks;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks which clients can reach a task that is not healthy yet. */
class StartingPeersTest {
    private final SharedNetwork network = new SharedNetwork();
    private final Task ofStack = network.put(healthy(network.start(network.create(spec("shop_client", "")), 1, 0)));
    private final Task unknown = network.put(healthy(network.start(network.create(spec("blog_client", "")), 1, 0)));
    private final ServiceSpec spec = spec("shop_db", "db-{{.Task.Slot}}");
    private final Service db = network.create(spec);
    private final Task first = network.start(db, 1, 0);
    private final Task second = network.start(db, 2, 1);

    @Test
    void whileNoneIsHealthyOnlyTheStackResolvesThem() {
        assertThat(network.resolve(ofStack, "tasks.db")).contains(List.of(address(first), address(second)));
        assertThat(network.resolve(ofStack, "db-2")).contains(List.of(address(second)));
        assertThat(network.resolve(unknown, "tasks.db")).contains(List.of());
        assertThat(network.resolve(unknown, "db-2")).contains(List.of());
    }

    @Test
    void onceOneIsHealthyOnlyTheServiceItselfListsTheOthers() {
        network.put(healthy(second));

        assertThat(network.resolve(first, "tasks.db")).contains(List.of(address(first), address(second)));
        assertThat(network.resolve(first, "tasks.shop_db")).contains(List.of(address(first), address(second)));
        assertThat(network.resolve(ofStack, "tasks.db")).contains(List.of(address(second)));
        assertThat(network.resolve(unknown, "tasks.db")).contains(List.of(address(second)));
    }

    @Test
    void aTaskListsItselfBeforeTheManagersKnowThatItStarted() {
        network.put(first.reporting(Status.of(Phase.READY, Instant.EPOCH, "")));

        assertThat(network.resolve(first, "tasks.db")).contains(List.of(address(first), address(second)));
        assertThat(network.resolve(ofStack, "tasks.db")).contains(List.of(address(second)));
    }

    /** Clients such as nginx resolve a name once, so the name must stay the virtual IP. */
    @Test
    void theVirtualIpRoutesTheStackToThemUntilOneIsHealthy() {
        assertThat(network.resolve(ofStack, "db"))
                .contains(List.copyOf(db.addresses().values()));
        assertThat(network.startingRoutes())
                .containsExactly(new StartingTasks<>(
                        List.of(address(ofStack), address(first)), List.of(address(first), address(second))));

        network.put(healthy(second));

        assertThat(network.startingRoutes()).isEmpty();
    }

    @Test
    void anotherStackThatReusesAPeersAddressIsNotRouted() {
        network.put(ofStack.reporting(Status.of(Phase.FAILED, Instant.EPOCH, "")));
        network.put(unknown.addressed(ofStack.addresses()));

        assertThat(network.startingRoutes())
                .flatExtracting(StartingTasks::clients)
                .containsExactly(address(first));
    }

    @Test
    void withParkingClientsWaitForAHealthyTaskInstead() {
        var port = new PortSpec(
                80,
                Optional.of(8080),
                PortSpec.Protocol.TCP,
                PortSpec.PublishMode.INGRESS,
                Optional.empty(),
                Optional.of(Duration.ofSeconds(30)),
                false);
        var parking = new ServiceSpec(
                spec.name(),
                spec.labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                List.of(port),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                0);
        var updated = db.moved(db.version().next(), Progress.SETTLED, Instant.EPOCH);

        network.commit(new Change.PutSpec(updated.spec(), parking), new Change.PutService(updated));

        assertThat(network.startingRoutes()).isEmpty();
    }
}
