package io.stackctl.node.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.node.control.ControlPlaneFixture;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.wire.SpecCodec;
import io.stackctl.wire.proto.DeployRequest;
import io.stackctl.wire.proto.ResolveImageMessage;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DataPathWarningTest {
    private static final Constraint ON_THE_FIRST = new Constraint("node.id", Constraint.Operator.EQUAL, "n1");

    private ControlPlaneFixture world;

    @BeforeEach
    void start() throws Exception {
        world = new ControlPlaneFixture();
    }

    @AfterEach
    void stop() {
        world.close();
    }

    @Test
    void aClusterOfOneNodeWarnsOfNothing() {
        assertThat(deploy(service("web").replicas(3), service("db"))).isEmpty();
    }

    @Test
    void tasksThatMayLandApartAreOneWarningHoweverManyThereAre() throws Exception {
        world.addNode("n2");
        assertThat(deploy(service("web").replicas(3), service("db").replicas(2)))
                .singleElement()
                .asString()
                .startsWith("containers on nodes ")
                .contains("demo_default", "node.hostname == NAME");
    }

    @Test
    void servicesThatAreKeptOnOneNodeAreNoReasonToWarn() throws Exception {
        world.addNode("n2");
        assertThat(deploy(
                        service("web").replicas(3).constraint(ON_THE_FIRST),
                        service("db").constraint(ON_THE_FIRST)))
                .isEmpty();
        assertThat(deploy(service("web").constraint(ON_THE_FIRST), service("db")))
                .hasSize(1);
    }

    @Test
    void aTaskAloneIsNoReasonToWarn() throws Exception {
        world.addNode("n2");
        assertThat(deploy(service("web"))).isEmpty();
    }

    private static SpecBuilder service(String name) {
        return SpecBuilder.service("demo_" + name).replicas(1).on("demo_default");
    }

    /** Deploys the services and returns the warnings. */
    private List<String> deploy(SpecBuilder... services) {
        var network = new NetworkSpec(
                "demo_default", "overlay", Immutable.emptyMap(), false, false, Immutable.emptyMap(), List.of());
        var specs = Stream.of(services).map(SpecBuilder::build).toList();
        var none = List.<String>of();
        var stack = new StackSpec("demo", specs, List.of(network), List.of(), List.of(), none, none, none);
        return world.control()
                .deploy(DeployRequest.newBuilder()
                        .setRequestId(UUID.randomUUID().toString())
                        .setStack(SpecCodec.toMessage(stack))
                        .setResolveImage(ResolveImageMessage.RESOLVE_IMAGE_NEVER)
                        .build())
                .getWarningsList();
    }
}
