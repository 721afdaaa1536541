package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two stacks that use the same service name on a shared network. */
class SharedNamesTest {
    private final Deploys cluster = new Deploys("node-a");

    @BeforeEach
    void createNetwork() {
        cluster.change(new Change.PutNetwork(
                NetworkPlans.newNetwork(Specs.network("proxy"), Optional.empty(), cluster.context())));
    }

    @Test
    void aSharedNameIsReportedToTheClientThatComesSecondAndOnlyOnce() {
        assertThat(cluster.deploy(stack("shop", "db")).warnings()).isEmpty();

        var second = stack("blog", "db");
        assertThat(cluster.deploy(second).warnings())
                .singleElement()
                .satisfies(text -> assertThat(text)
                        .startsWith("on network proxy, the name db also resolves to shop_db of another stack"));

        var changed = second.withServices(List.of(Specs.image(second.services().getFirst(), "image:2")));
        assertThat(cluster.deploy(changed).warnings()).isEmpty();
    }

    @Test
    void anAliasThatIsAnothersFullNameIsReportedAsIneffective() {
        cluster.deploy(stack("shop", "db"));

        assertThat(cluster.deploy(stack("blog", "shop_db")).warnings())
                .singleElement()
                .asString()
                .contains("the alias shop_db is the full name of a service outside this stack");
    }

    @Test
    void namesOfOnesOwnStackAndDifferentOnesAreNothingToReport() {
        cluster.deploy(stack("shop", "db"));
        assertThat(cluster.deploy(stack("blog", "cache")).warnings()).isEmpty();
        assertThat(cluster.deploy(stack("shop", "db")).warnings()).isEmpty();
    }

    private static StackSpec stack(String name, String alias) {
        var spec = labeled(Specs.service(name + "_" + alias), name)
                .withNetworks(List.of(
                        new NetworkAttachment("proxy", List.of(alias), Immutable.emptyMap(), Optional.empty())));
        return Specs.withNetworks(Specs.stack(name, spec));
    }

    private static ServiceSpec labeled(ServiceSpec spec, String stack) {
        var old = spec.container();
        return spec.withContainer(new ContainerSpec(
                old.image(),
                old.command(),
                old.dns(),
                Immutable.sorted(Map.of(Namespace.LABEL, stack)),
                old.mounts(),
                old.secrets(),
                old.configs(),
                old.healthcheck(),
                old.stopSignal(),
                old.stopGrace(),
                old.privileges(),
                old.access(),
                old.logDriver()));
    }
}
