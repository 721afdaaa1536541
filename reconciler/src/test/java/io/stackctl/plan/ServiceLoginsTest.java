package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.SealedLogin;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.ServiceLogins;
import io.stackctl.reconcile.Observed;
import io.stackctl.reconcile.Reconciler;
import io.stackctl.reconcile.TickCache;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Immutable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the lifecycle of registry credentials, from the deploy that supplies them until they are unused. */
class ServiceLoginsTest {
    private static final String A = "a.example";
    private static final String B = "b.example:5000";

    private final Deploys deploys = new Deploys("node-a");
    private final TickCache tickCache = new TickCache();

    @Test
    void aLoginIsKeptForItsServiceAndIsNoPartOfThePlan() {
        deploy(A + "/app:1");
        var plan = deploys.accepted(stack(A + "/app:1"), Deploys.PLAIN);

        var changes = LoginPlans.with(deploys.state(), plan.changes(), given(A, "one"));

        assertThat(plan.isEmpty()).isTrue();
        assertThat(changes).containsExactly(new Change.PutLogins(logins(web().id(), A, "one")));
    }

    @Test
    void aServiceGetsItsLoginWithTheDeployThatCreatesIt() {
        var plan = deploys.accepted(stack(A + "/app:1"), Deploys.PLAIN);
        deploys.apply(LoginPlans.with(deploys.state(), plan.changes(), given(A, "one")));
        assertThat(kept()).containsExactly(logins(web().id(), A, "one"));
    }

    @Test
    void theSameLoginAgainIsNoChangeAndNoneLeavesWhatIsKept() {
        deploy(A + "/app:1");
        logIn(A, "one");
        assertThat(LoginPlans.with(deploys.state(), List.of(), given(A, "one"))).isEmpty();
        assertThat(LoginPlans.with(deploys.state(), List.of(), Immutable.emptyMap()))
                .isEmpty();
    }

    @Test
    void anotherLoginTakesThePlaceOfTheOneToTheSameRegistryAlone() {
        deploy(A + "/app:1");
        logIn(A, "one");
        deploy(B + "/app:1");
        logIn(B, "two");
        logIn(A, "three");
        var all = new TreeMap<>(Map.of(A, sealed("three"), B, sealed("two")));
        assertThat(kept()).containsExactly(new ServiceLogins(web().id(), all));
    }

    @Test
    void aServiceThatARollbackRecreatesHasTheNewestLogin() {
        deploy(A + "/app:1");
        logIn(A, "one");
        deploys.deploy(Specs.stack("demo", Specs.service("demo_other")), Deploys.PRUNE);
        logIn(A, "two");
        var old = web();
        // The service is removed together with its last task.
        deploys.apply(List.of(new Change.RemoveService(old.id())));

        var back = StackRollback.plan(deploys.state(), "demo", Optional.of(1L), false, deploys.context());
        deploys.apply(((Planned.Accepted) back).plan().changes());

        assertThat(web().id()).isNotEqualTo(old.id());
        assertThat(deploys.state().logins().get(web().id())).contains(logins(web().id(), A, "two"));
    }

    @Test
    void aLoginGoesWithTheLastSpecWhoseImageNeedsIt() {
        deploy(A + "/app:1");
        logIn(A, "one");
        deploy(B + "/app:1");
        logIn(B, "two");
        collect();
        assertThat(kept().getFirst().registries()).containsOnlyKeys(A, B);

        // After these deploys, neither the service nor a retained revision refers to the first registry.
        deploy(B + "/app:2", 1);
        deploy(B + "/app:3", 1);
        collect();
        assertThat(kept()).containsExactly(logins(web().id(), B, "two"));

        var removal = (StackRemoval.Outcome.Removing) StackRemoval.plan(deploys.state(), "demo", Deploys.NOW);
        deploys.apply(removal.changes());
        for (var task : deploys.state().tasks().of(web0()).values().toList()) {
            deploys.change(new Change.RemoveTask(task.key()));
        }
        collect();
        assertThat(deploys.state().services().isEmpty()).isTrue();
        assertThat(kept()).isEmpty();
    }

    private ServiceId web0() {
        return deploys.state().services().keys().findFirst().orElseThrow();
    }

    /** Runs reconciler ticks until one produces no changes. */
    private void collect() {
        var observed = new Observed(Deploys.NOW, Deploys.NOW, Immutable.emptyMap());
        for (int tick = 0; tick < 50; tick++) {
            var changes = Reconciler.tick(
                            deploys.state(), observed, deploys.context().ids(), tickCache)
                    .changes();
            if (changes.isEmpty()) {
                return;
            }
            deploys.apply(changes);
        }
        throw new AssertionError("the reconciler does not converge");
    }

    private void logIn(String registry, String login) {
        deploys.apply(LoginPlans.with(deploys.state(), List.of(), given(registry, login)));
    }

    private void deploy(String image) {
        deploy(image, 10);
    }

    private void deploy(String image, int keep) {
        deploys.deploy(
                stack(image),
                new DeployOptions(
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        keep,
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        List.of(),
                        ReportedInputs.NONE,
                        List.of(),
                        false));
        deploys.settle();
    }

    private static io.stackctl.spec.StackSpec stack(String image) {
        return Specs.stack("demo", Specs.image(Specs.service("demo_web"), image));
    }

    private Service web() {
        return Owners.service(deploys.state(), "demo_web").orElseThrow();
    }

    private List<ServiceLogins> kept() {
        return deploys.state().logins().values().toList();
    }

    private static SortedMap<String, SortedMap<String, SealedLogin>> given(String registry, String login) {
        return new TreeMap<>(Map.of("demo_web", new TreeMap<>(Map.of(registry, sealed(login)))));
    }

    private static ServiceLogins logins(ServiceId service, String registry, String login) {
        return new ServiceLogins(service, new TreeMap<>(Map.of(registry, sealed(login))));
    }

    private static SealedLogin sealed(String login) {
        return new SealedLogin(new ContentVersion("version of " + login), Deploys.bytes(login));
    }
}
