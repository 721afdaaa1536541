package io.stackctl.policy;

import static io.stackctl.policy.PolicyExamples.STATE;
import static io.stackctl.policy.PolicyExamples.WEB;
import static io.stackctl.policy.PolicyExamples.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RevisionServices;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecKey;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.spec.project.ProjectLifecycle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SpecPolicyTest {
    private static final ServiceSpec PRIVILEGED = Records.with(WEB, "container.privileges.privileged", true);

    private static SpecPolicy policy(String... allowed) {
        return new SpecPolicy(new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of(allowed)));
    }

    private static List<String> needs(ClusterState state, List<Change> changes, String... allowed) {
        return policy(allowed).check(state, changes).stream()
                .map(violation -> violation.needs().text())
                .toList();
    }

    private static List<Change> mounting(MountSpec... mounts) {
        return put("shop", Records.with(WEB, "container.mounts", List.of(mounts)));
    }

    @Test
    void eachExampleNeedsExactlyItsPermission() {
        var all = PolicyExamples.all();
        for (var example : all) {
            var others = all.stream()
                    .map(PolicyExamples.Example::needs)
                    .filter(other -> !other.equals(example.needs()))
                    .toArray(String[]::new);
            assertThat(needs(STATE, example.changes(), others))
                    .as("%s", example)
                    .containsExactly(example.needs());
            assertThat(needs(STATE, example.changes(), example.needs()))
                    .as("%s, allowed", example)
                    .isEmpty();
        }
    }

    @Test
    void onlyKnownLabelSettingsNeedNoPermission() {
        var tmpfs = "io.stackctl.setting.tmpfs:/cache";

        assertThat(needs(STATE, labeled(tmpfs, "exec,gid=33,uid=33"))).isEmpty();
        assertThat(needs(STATE, labeled(tmpfs, "exec,rbind"))).containsExactly("label=" + tmpfs + "=exec,rbind");
        assertThat(needs(STATE, labeled("io.stackctl.setting.later:", "1")))
                .containsExactly("label=io.stackctl.setting.later:=1");
    }

    private static List<Change> labeled(String label, String value) {
        var labels = new TreeMap<>(WEB.container().labels());
        labels.put(label, value);
        return put("shop", WEB.withContainer(WEB.container().withLabels(labels)));
    }

    @Test
    void aStacksOwnObjectsNeedNoPermission() {
        var spec = Records.with(
                        WEB,
                        "container.mounts",
                        List.of(
                                PolicyExamples.volume("shop_db_data", ""),
                                PolicyExamples.volume("shop_db_{{.Task.Slot}}", ""),
                                PolicyExamples.volume(
                                        "shop_nfs",
                                        "local",
                                        "type",
                                        "nfs",
                                        "o",
                                        "addr=10.0.0.1,nolock",
                                        "device",
                                        ":/export"),
                                new MountSpec.Tmpfs("/tmp", false, 0, Optional.empty(), List.of())))
                .withNetworks(
                        List.of(PolicyExamples.attachment("shop_default"), PolicyExamples.attachment("shop_new")));
        var changes = new ArrayList<>(put("shop", spec));
        changes.add(new Change.PutNetwork(PolicyExamples.network("shop", "shop_new")));

        assertThat(needs(STATE, changes)).isEmpty();
    }

    private static ServiceSpec named(String stack, String containerName) {
        var spec = Records.with(
                Records.with(WEB, "name", stack + "_store"),
                "container.labels",
                PolicyExamples.map(Namespace.LABEL, stack));
        var labels = PolicyExamples.map(
                Namespace.LABEL, stack, ProjectLabels.ORIGIN, "here", ProjectLabels.CONTAINER_NAME, containerName);
        return ProjectLifecycle.withLifecycleLabel(Records.with(spec, "labels", labels), false);
    }

    @Test
    void theContainerNameOfAnotherStackCannotBeCaptured() {
        var state = STATE.with(put("bank", named("bank", "db")));

        assertThat(needs(state, put("shop", named("shop", "db")))).containsExactly("service=bank_store");
        assertThat(needs(state, put("shop", named("shop", "bank-store-2")))).containsExactly("service=bank_store");
        assertThat(needs(state, put("shop", named("shop", "bank_cache")))).containsExactly("prefix=bank");
        assertThat(needs(state, put("shop", named("shop", "db")), "service=bank_store"))
                .isEmpty();
        assertThat(needs(state, put("shop", named("shop", "shop-db")))).isEmpty();
    }

    @Test
    void aServiceKeepsTheContainerNameThatItAlreadyHas() {
        var state = STATE.with(put("shop", named("shop", "db"))).with(put("bank", named("bank", "db")));

        assertThat(needs(state, put("shop", Records.with(named("shop", "db"), "container.image", "nginx:2"), 2)))
                .isEmpty();
    }

    @Test
    void aReadOnlyPermissionDoesNotCoverWritingOrSubdirectories() {
        assertThat(needs(STATE, mounting(PolicyExamples.bind("/srv", true)), "bind=/srv"))
                .isEmpty();
        assertThat(needs(STATE, mounting(PolicyExamples.bind("/srv", false)), "bind=/srv:ro"))
                .containsExactly("bind=/srv");
        assertThat(needs(STATE, mounting(PolicyExamples.bind("/srv/../etc", false)), "bind=/srv"))
                .containsExactly("bind=/srv/../etc");
    }

    @Test
    void aVolumeThatAnotherStackNamedIsOutsideButOneThatItBorrowsIsNot() {
        var borrowed = PolicyExamples.volume("shop_data", "");
        var declared = Records.with(borrowed, "labels", PolicyExamples.map(Namespace.LABEL, "bank"));
        var bank = Records.with(WEB, "name", "bank_backup");

        assertThat(needs(
                        STATE.with(put("bank", Records.with(bank, "container.mounts", List.of(borrowed)))),
                        mounting(borrowed)))
                .isEmpty();
        assertThat(needs(
                        STATE.with(put("bank", Records.with(bank, "container.mounts", List.of(declared)))),
                        mounting(borrowed)))
                .containsExactly("volume=shop_data");
    }

    @Test
    void aVolumeThatBindsAHostPathNeedsThePermissionUnderItsBareNameToo() {
        var bound = PolicyExamples.volume("shop_etc", "local", "o", "bind", "device", "/etc");
        var admins = Records.with(Records.with(WEB, "name", "shop_agent"), "container.mounts", List.of(bound));

        assertThat(needs(STATE.with(put("shop", admins)), mounting(PolicyExamples.volume("shop_etc", ""))))
                .containsExactly("bind=/etc");
        assertThat(needs(STATE, mounting(Records.with(bound, "readOnly", true)), "bind=/etc:ro"))
                .containsExactly("bind=/etc");
    }

    @Test
    void aStackCannotOwnTheIngressNetwork() {
        assertThat(needs(STATE, List.of(new Change.PutNetwork(PolicyExamples.network("shop", "ingress")))))
                .containsExactly("network=ingress");
    }

    @Test
    void anotherTagDoesNotHideWhoUploadedAnImage() {
        var image = "stackctl.internal/ledger:other@sha256:" + "0".repeat(64);

        assertThat(needs(STATE, put("shop", Records.with(WEB, "container.image", image))))
                .containsExactly("image=" + image);
    }

    @Test
    void anAdminsServiceCanBeScaledAndRestartedButNotChanged() {
        var state = STATE.with(put("shop", PRIVILEGED));

        assertThat(needs(
                        state,
                        put("shop", PRIVILEGED.withMode(new Mode.Replicated(3)).withForceUpdate(1), 2)))
                .isEmpty();
        assertThat(needs(state, put("shop", Records.with(PRIVILEGED, "container.image", "other:1"), 2)))
                .containsExactly("privileged");
        assertThat(policy().check(state, PRIVILEGED)).hasSize(1);
    }

    @Test
    void aStoredSpecIsCheckedWhenAServiceOrARevisionReturnsToIt() {
        var state = STATE.with(put("shop", PRIVILEGED, 1)).with(put("shop", WEB, 2));
        var key = new SpecKey(new ServiceId(WEB.name()), new SpecVersion(1));
        var revision = new StackRevision(
                3,
                Instant.EPOCH,
                "",
                "",
                Optional.empty(),
                Optional.empty(),
                RevisionServices.of(new TreeMap<>(Map.of("web", key))),
                List.of(),
                List.of(),
                List.of(),
                StackRevision.Result.ROLLING,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                new RevisionOrigin.Requested(),
                Immutable.emptyMap(),
                List.of());

        assertThat(needs(state, List.of(put("shop", PRIVILEGED, 1).getLast()))).containsExactly("privileged");
        assertThat(needs(
                        state,
                        List.of(new Change.PutStack(new Stack(new StackId("shop"), "shop", List.of(revision), false)))))
                .containsExactly("privileged");
    }

    @Test
    void anOutsideObjectCannotBeTakenOver() {
        var secret = STATE.secrets().get(new SecretId("bank")).orElseThrow();

        assertThat(needs(STATE, List.of(new Change.PutSecret(secret.ownedBy(new StackId("shop"))))))
                .containsExactly("secret=bank_key");
    }

    @Test
    void aPermissionIsAKindWithAValue() {
        assertThat(Permission.parse("capability=cap_net_admin")).isEqualTo(Permission.parse("capability=NET_ADMIN"));
        assertThat(Permission.problem(List.of("privileged", "network=proxy"))).isEmpty();
        for (var text : List.of("network", "network=", "privileged=false", "root=yes", "")) {
            assertThat(Permission.problem(List.of(text))).get().asString().contains("invalid --allow", "security-opt");
        }
    }
}
