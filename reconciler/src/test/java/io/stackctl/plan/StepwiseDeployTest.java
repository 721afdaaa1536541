package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks that a stack deployed with one API call per object has the same history as a stack deployed in one request.
 */
class StepwiseDeployTest {
    private final Deploys deploys = new Deploys("node-a");

    @BeforeEach
    void deploy() {
        var secret = (ContentPlans.Outcome.Accepted) ContentPlans.create(
                deploys.state(),
                ObjectKind.SECRET,
                "demo_key",
                labels(),
                new ContentVersion("v1"),
                Deploys.bytes("sealed"),
                deploys.context());
        join(secret.changes());
        create("demo_web");
        create("demo_cache");
    }

    private static SortedMap<String, String> labels() {
        var labels = new TreeMap<String, String>();
        labels.put(Namespace.LABEL, "demo");
        return labels;
    }

    private void join(List<Change> changes) {
        deploys.apply(StepwiseDeploy.joined(deploys.state(), changes, "demo", deploys.context()));
    }

    private void create(String name) {
        var spec = labeled(Specs.service(name));
        join(((ServicePlans.Outcome.Accepted) ServicePlans.create(deploys.state(), spec, true, deploys.context()))
                .changes());
    }

    private static ServiceSpec labeled(ServiceSpec spec) {
        return new ServiceSpec(
                spec.name(),
                labels(),
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                List.of(),
                spec.ports(),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                spec.forceUpdate());
    }

    private Stack stack() {
        return Owners.stack(deploys.state(), "demo").orElseThrow();
    }

    private Service service(String name) {
        return Owners.service(deploys.state(), name).orElseThrow();
    }

    private List<Change> update(String name, ServiceSpec spec) {
        var live = service(name);
        var outcome = ServicePlans.update(deploys.state(), live, live.version(), spec, true, deploys.context());
        return ((ServicePlans.Outcome.Accepted) outcome).changes();
    }

    private void remove(String name) {
        var changes = ServicePlans.remove(service(name), deploys.context()).changes();
        deploys.apply(StepwiseDeploy.removed(deploys.state(), changes, "demo", deploys.context()));
    }

    @Test
    void aCallJoinsARevisionThatHasJustSettled() {
        deploys.settle();
        create("demo_worker");
        assertThat(stack().revisions()).hasSize(1);
        assertThat(stack().revisions().getFirst().services().keySet()).containsExactly("cache", "web", "worker");

        deploys.settle();
        join(update("demo_web", labeled(Specs.image(Specs.service("demo_web"), "image:2"))));
        assertThat(stack().revisions()).hasSize(2);
    }

    @Test
    void callsUntilTheStackHasSettledAreOneRevision() {
        assertThat(stack().revisions()).hasSize(1);
        var revision = stack().revisions().getFirst();
        assertThat(revision.number()).isEqualTo(1);
        assertThat(revision.message()).isEqualTo("docker stack deploy");
        assertThat(revision.result()).isEqualTo(StackRevision.Result.ROLLING);
        assertThat(revision.services().keySet()).containsExactly("cache", "web");
        assertThat(revision.secrets()).hasSize(1);
        assertThat(deploys.state().secrets().values())
                .allMatch(secret -> secret.stack().isPresent());
    }

    @Test
    void aCallAfterTheDeployHasSettledCreatesANewRevision() {
        deploys.settle();
        var spec = deploys.state().spec(service("demo_web"));
        join(update("demo_web", spec.withForceUpdate(1)));

        assertThat(stack().revisions()).extracting(StackRevision::number).containsExactly(1L, 2L);
        assertThat(stack().revisions().getLast().services())
                .containsEntry("web", service("demo_web").spec())
                .containsEntry("cache", service("demo_cache").spec());
    }

    @Test
    void anUnchangedSpecCreatesNoRevision() {
        deploys.settle();
        var before = deploys.state();
        join(update("demo_web", before.spec(service("demo_web"))));

        assertThat(deploys.state().stacks()).isEqualTo(before.stacks());
    }

    @Test
    void removingAServiceUpdatesTheRevisionAndRemovingTheLastRemovesTheStack() {
        deploys.settle();
        remove("demo_cache");
        assertThat(stack().revisions().getLast().services().keySet()).containsExactly("web");

        remove("demo_web");
        assertThat(deploys.state().stacks().values()).allMatch(Stack::removing);
    }

    @Test
    void removingAServiceKeepsTheRevisionOfAnAtomicDeploy() {
        deploys.deploy(Specs.stack(
                "shop",
                Specs.service("shop_web").withNetworks(List.of()),
                Specs.service("shop_cache").withNetworks(List.of())));
        deploys.settle();
        var changes =
                ServicePlans.remove(service("shop_web"), deploys.context()).changes();

        assertThat(StepwiseDeploy.removed(deploys.state(), changes, "shop", deploys.context()))
                .isEqualTo(changes);
    }

    @Test
    void updatingASecretChangesOnlyItsLabels() {
        var secret = deploys.state().secrets().values().findFirst().orElseThrow();
        var changed = (ContentPlans.Outcome.Accepted) ContentLabels.plan(
                deploys.state(), ObjectKind.SECRET, secret.id().value(), Immutable.emptyMap());
        deploys.apply(changed.changes());

        assertThat(deploys.state().secrets().get(secret.id())).contains(secret.with(Immutable.emptyMap()));
        assertThat(ContentLabels.plan(deploys.state(), ObjectKind.SECRET, "nosuch", Immutable.emptyMap()))
                .isInstanceOf(ContentPlans.Outcome.Refused.class);
    }

    @Test
    void aCallDoesNotJoinARevisionThatOnlyHasTheSameMessage() {
        deploys.settle();
        join(update("demo_web", deploys.state().spec(service("demo_web")).withForceUpdate(1)));
        var context = new PlanContext(
                Deploys.NOW, deploys.context().ids(), "alice", StepwiseDeploy.MESSAGE, Optional.empty());
        var rollback = (Planned.Accepted) StackRollback.plan(deploys.state(), "demo", Optional.of(1L), false, context);
        deploys.apply(rollback.plan().changes());

        create("demo_worker");

        assertThat(stack().revisions()).extracting(StackRevision::number).containsExactly(1L, 2L, 3L, 4L);
    }
}
