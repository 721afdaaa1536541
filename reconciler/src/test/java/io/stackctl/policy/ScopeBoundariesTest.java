package io.stackctl.policy;

import static io.stackctl.policy.PolicyExamples.STATE;
import static io.stackctl.policy.PolicyExamples.WEB;
import static io.stackctl.policy.PolicyExamples.map;
import static io.stackctl.policy.PolicyExamples.put;
import static io.stackctl.policy.PolicyExamples.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.LocalVolume;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Trust;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the scope that a spec keeps over time, and the names that belong to other stacks. */
class ScopeBoundariesTest {
    private static final ClusterState SCOPED =
            STATE.with(new Change.PutSettings(STATE.settings().withFormat(Feature.MINIMUM_FORMAT)));

    @Test
    void aClientWithFewerPermissionsDoesNotNarrowTheScopeOfWhatItRestarts() {
        var wide = new Grant(Grant.Role.DEPLOY, List.of("shop*"), List.of("bind=/srv"));
        var state = SCOPED.with(SpecPolicy.withScope(wide, SCOPED, put("shop", WEB)));
        var wider = new Grant(Grant.Role.DEPLOY, List.of("s*"), List.of("bind=/srv", "privileged"));
        var restarted = WEB.withForceUpdate(1);

        for (var narrow : List.of(grant("bind=/srv"), new Grant(Grant.Role.DEPLOY, List.of("shop*"), List.of()))) {
            assertThat(scope(state, narrow, restarted)).contains(new DeployScope(wide.stacks(), wide.allowances()));
        }
        assertThat(scope(state, wider, restarted)).contains(new DeployScope(wider.stacks(), wider.allowances()));
    }

    @Test
    void aRollbackScopesAStoredSpecUnlessAnAdminMayHaveWrittenIt() {
        assertThat(scopeAfterRollback(grant(), 1, "cert:ci")).contains(new DeployScope(List.of("shop"), List.of()));
        assertThat(scopeAfterRollback(Grant.ADMIN, 1, "cert:ci")).isEmpty();
        assertThat(scopeAfterRollback(grant(), 1, "local:root")).isEmpty();
        assertThat(scopeAfterRollback(grant(), 5, "cert:ci"))
                .as("earlier revisions are gone")
                .isEmpty();
    }

    /** The caller's revision has the first spec. The client then scales it, deploys another image, and rolls back. */
    private static Optional<DeployScope> scopeAfterRollback(Grant grant, long number, String caller) {
        var scaled = put("shop", WEB.withMode(new Mode.Replicated(3)), 2);
        var history = List.of(
                revision(number, 1, caller), revision(number + 1, 2, "cert:ci"), revision(number + 2, 3, "cert:ci"));
        var state = SCOPED.with(trusting(grant()))
                .with(put("shop", WEB))
                .with(scaled)
                .with(put("shop", Records.with(WEB, "container.image", "nginx:2"), 3))
                .with(new Change.PutStack(new Stack(new StackId("shop"), "shop", history, false)));
        return state.with(SpecPolicy.withScope(grant, state, List.of(scaled.getLast())))
                .spec(key(2))
                .submitted()
                .scope();
    }

    private static SpecKey key(int version) {
        return new SpecKey(new ServiceId(WEB.name()), new SpecVersion(version));
    }

    private static StackRevision revision(long number, int version, String caller) {
        return new StackRevision(
                number,
                Instant.EPOCH,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(new TreeMap<>(Map.of("web", key(version)))),
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.SETTLED,
                Optional.empty(),
                Optional.empty(),
                caller,
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of());
    }

    @Test
    void aVolumeStaysWithItsRecordedOwnerAfterThatStackIsRemoved() {
        var state = STATE.with(
                        new Change.PutVolume(LocalVolume.named("shop_x_data").ownedBy("shop_x")))
                .with(new Change.PutVolume(LocalVolume.named("shop_x_1").ownedBy("shop_x")))
                .with(new Change.PutVolume(LocalVolume.named("shop_own").ownedBy("shop")))
                .with(new Change.PutVolume(LocalVolume.named("shop_external").ownedBy("")));

        for (var name : List.of("shop_x_data", "shop_x_{{.Task.Slot}}")) {
            assertThat(needs(state, mounting(declared(name, "shop")))).containsExactly("volume=" + name);
        }
        for (var name : List.of("shop_own", "shop_external", "shop_x_other")) {
            assertThat(needs(state, mounting(declared(name, "shop")))).as(name).isEmpty();
        }
    }

    @Test
    void aHostnameTemplateCannotSpellANameOfAnotherStackButHarmlessOnesWork() {
        for (var name : List.of("b{{\"ank_db\"}}", "Tasks.B{{\"ank_db\"}}", "Bank_{{.Task.Slot}}")) {
            assertThat(needsOnSharedNetwork(name)).as(name).containsExactly("prefix=bank");
        }
        for (var name : List.of(
                "web-{{.Task.Slot}}",
                "b{{.Task.Slot}}",
                "{{.Node.Hostname}}",
                "{{ .Node.Hostname }}-{{.Task.ID}}",
                "{{.Service.Name}}-{{.Task.Slot}}",
                "{{.Task.Name}}",
                "web{{printf \"%02s\" .Task.Slot}}")) {
            assertThat(needsOnSharedNetwork(name)).as(name).isEmpty();
        }
    }

    private static List<String> needsOnSharedNetwork(String hostname) {
        var spec = WEB.withNetworks(List.of(PolicyExamples.attachment("bank_default")));
        return needs(
                STATE, Records.with(spec, "container.dns.hostname", Optional.of(hostname)), "network=bank_default");
    }

    private static Optional<DeployScope> scope(ClusterState state, Grant grant, ServiceSpec spec) {
        var put = (Change.PutSpec)
                SpecPolicy.withScope(grant, state, put("shop", spec, 2)).getFirst();
        return put.spec().submitted().scope();
    }

    private static Grant grant(String... allowed) {
        return new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of(allowed));
    }

    private static List<String> needs(ClusterState state, ServiceSpec spec, String... allowed) {
        return texts(new SpecPolicy(grant(allowed)).check(state, put("shop", spec, 2)));
    }

    private static List<String> texts(List<Violation> violations) {
        return violations.stream().map(violation -> violation.needs().text()).toList();
    }

    private static ServiceSpec mounting(MountSpec mount) {
        return Records.with(WEB, "container.mounts", List.of(mount));
    }

    private static MountSpec.Volume declared(String name, String stack) {
        return Records.with(volume(name, ""), "labels", map(Namespace.LABEL, stack));
    }

    private static Change trusting(Grant grant) {
        var client = new Trust.Client(new ClientId("ci"), "ci", Instant.EPOCH, Instant.EPOCH, "", grant);
        var secret = Bytes.of(new byte[16]);
        return new Change.PutTrust(new Trust(
                "",
                Optional.empty(),
                Duration.ofDays(1),
                secret,
                secret,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                List.of(client)));
    }
}
