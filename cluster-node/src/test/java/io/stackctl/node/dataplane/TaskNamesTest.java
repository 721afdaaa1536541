package io.stackctl.node.dataplane;

import static io.stackctl.node.dataplane.SharedNetwork.address;
import static io.stackctl.node.dataplane.SharedNetwork.healthy;
import static io.stackctl.node.dataplane.SharedNetwork.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Desired;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Serving;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.node.dataplane.dns.DnsTable;
import io.stackctl.node.dataplane.tunnel.Inet;
import io.stackctl.spec.Mode;
import io.stackctl.spec.RunOnce;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The DNS names of individual tasks, from the cluster state to a node's answers. */
class TaskNamesTest {
    private final SharedNetwork network = new SharedNetwork();
    private final Task client = network.put(healthy(network.start(network.create(spec("shop_client", "")), 1, 0)));

    @Test
    void aRemoteTaskResolvesByContainerNameShortIdAndHostname() {
        var db =
                network.put(healthy(network.start(network.create(spec("shop_db", "DB-{{.Task.Slot}}.example")), 3, 1)));

        for (var name : List.of("shop_db.3.task2", "000000000002", "db-3.example")) {
            assertThat(network.resolve(client, name)).as(name).contains(List.of(address(db)));
        }
        assertThat(network.reverse(db)).contains("shop_db.3.task2.stack0");
        assertThat(network.names().domains(SharedNetwork.NETWORK.value())).contains("stack0");

        network.put(db.reporting(db.status().moved(Phase.FAILED, Instant.EPOCH, "")));
        assertThat(network.resolve(client, "db-3.example")).isEmpty();
        assertThat(network.reverse(db)).isEmpty();
    }

    @Test
    void onlyAFullNameCountsAsAService() {
        var _ = network.start(network.create(spec("shop_db", "blog_web")), 1, 1);

        assertThat(List.of("shop_db", "db", "blog_web"))
                .filteredOn(name -> network.names().hasService(SharedNetwork.NETWORK.value(), name))
                .containsExactly("shop_db");
    }

    @Test
    void aFullNameCountsWithoutATaskAndNoAliasCanPoseAsOne() {
        var _ = network.create(spec("shop_auth_db", ""));
        var _ = network.create(spec("shop_service blog_web", ""));

        assertThat(List.of("shop_auth_db", "auth_db", "blog_web"))
                .filteredOn(name -> network.names().hasService(SharedNetwork.NETWORK.value(), name))
                .containsExactly("shop_auth_db");
    }

    @Test
    void aHostnameTemplateFollowsTheNode() {
        var db = network.start(network.create(spec("shop_db", "db-{{.Node.Hostname}}")), 1, 1);
        var node = network.node(1);
        var was = node.description();
        assertThat(network.resolve(client, "db-" + was.hostname())).contains(List.of(address(db)));

        network.commit(new Change.PutNode(node.with(
                new Node.Description(
                        "renamed",
                        was.platform(),
                        was.nanoCpus(),
                        was.memoryBytes(),
                        was.generic(),
                        2,
                        was.engine(),
                        0,
                        was.dataPath(),
                        true,
                        was.networks(),
                        List.of(),
                        "",
                        "",
                        List.of(),
                        List.of()),
                Instant.EPOCH)));

        assertThat(network.resolve(client, "db-renamed")).contains(List.of(address(db)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{{", "{{.Missing}}", "{{join}}", "{{printf \"%999999999d\" 1}}", "{{range 999999999}}{{end}}"})
    void aBrokenHostnameTemplateCostsOnlyTheHostname(String template) {
        var db = network.start(network.create(spec("shop_db", template)), 1, 1);

        assertThat(network.resolve(client, "shop_db.1.task2")).contains(List.of(address(db)));
    }

    @Test
    void aHostnameMovesToTheReplacementOnceTheOldTaskLeaves() {
        var service = network.create(spec("shop_db", "primary"));
        var old = network.put(healthy(network.start(service, 1, 1)));
        var next = network.start(service, 1, 1);
        assertThat(network.resolve(client, "primary")).contains(List.of(address(old)));

        network.put(old.serving(Serving.OUT).withDesiredState(Desired.SHUTDOWN));

        assertThat(network.resolve(client, "primary")).contains(List.of(address(next)));
        assertThat(network.resolve(client, "shop_db.1.task2")).contains(List.of(address(old)));
    }

    @Test
    void aServiceNameWinsOverTheSameHostname() {
        var service = network.create(spec("shop_db", "db"));
        network.put(healthy(network.start(service, 1, 1)));

        assertThat(network.resolve(client, "db"))
                .contains(List.copyOf(service.addresses().values()));
    }

    @Test
    void aHostnameOfTheOwnStackWinsEvenWhileItIsNotHealthy() {
        network.put(healthy(network.start(network.create(spec("blog_db", "primary")), 1, 1)));
        var own = network.start(network.create(spec("shop_db", "primary")), 1, 1);

        assertThat(network.resolve(client, "primary")).contains(List.of(address(own)));
    }

    @Test
    void aOneOffTaskDoesNotTakeTheHostnameOfItsService() {
        var db = spec("shop_db", "primary");
        var once = RunOnce.like(db, "shop_db-run", db.container().command(), new Mode.Replicated(1));
        network.put(healthy(network.start(network.create(once), 1, 1)));

        assertThat(network.resolve(client, "primary")).isEmpty();
    }

    @Test
    void aTaskThatReusesAnAddressStaysAClientWhenItsPredecessorIsRemoved() {
        var ended = network.put(client.reporting(Status.of(Phase.FAILED, Instant.EPOCH, "")));
        var next = network.put(
                network.start(network.create(spec("blog_db", "")), 1, 0).addressed(client.addresses()));
        var requesting = Inet.of(address(next));

        network.put(ended.withDesiredState(Desired.SHUTDOWN));
        assertThat(network.names().client(requesting).flatMap(DnsTable.Client::task))
                .contains(next.key());

        network.commit(new Change.RemoveTask(ended.key()));
        assertThat(network.names().client(requesting).flatMap(DnsTable.Client::task))
                .contains(next.key());
    }
}
