package io.stackctl.policy;

import static io.stackctl.policy.PolicyExamples.STATE;
import static io.stackctl.policy.PolicyExamples.WEB;
import static io.stackctl.policy.PolicyExamples.bind;
import static io.stackctl.policy.PolicyExamples.map;
import static io.stackctl.policy.PolicyExamples.put;
import static io.stackctl.policy.PolicyExamples.volume;
import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.Trust;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.DeployScope;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NewService;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests values that change their form between the request and the engine. */
class IndirectionTest {
    private static final MountSpec.Volume HOST = volume("shop_host", "", "type", "none", "o", "bind", "device", "/etc");

    private static Grant grant(String... allowed) {
        return new Grant(Grant.Role.DEPLOY, List.of("shop"), List.of(allowed));
    }

    private static List<String> needs(ClusterState state, ServiceSpec spec, String... allowed) {
        return texts(new SpecPolicy(grant(allowed)).check(state, put("shop", spec, 2)));
    }

    private static List<String> onNode(
            MountSpec written, MountSpec expanded, Optional<MountSpec.Volume> existing, String... allowed) {
        return texts(new SpecPolicy(grant(allowed)).checkMount("shop_web", written, expanded, existing));
    }

    private static List<String> texts(List<Violation> violations) {
        return violations.stream().map(violation -> violation.needs().text()).toList();
    }

    private static ServiceSpec mounting(MountSpec mount) {
        return Records.with(WEB, "container.mounts", List.of(mount));
    }

    private static ServiceSpec named(String name, ServiceSpec spec) {
        return Records.with(spec, "name", name);
    }

    private static MountSpec.Volume declared(String name, String stack) {
        return Records.with(volume(name, ""), "labels", map(Namespace.LABEL, stack));
    }

    @Test
    void aTemplateCannotSpellAnAdminsBindVolumeButHarmlessOnesWork() {
        var state = STATE.with(put("shop", named("shop_agent", mounting(HOST))));

        assertThat(needs(state, mounting(volume("shop_h{{\"ost\"}}", "")))).containsExactly("bind=/etc");
        for (var name : List.of(
                "shop_data-{{.Task.Slot}}",
                "shop_{{.Task.Slot}}",
                "{{.Service.Name}}_data",
                "shop_logs-{{.Node.Hostname}}",
                "shop_db{{printf \"%02s\" .Task.Slot}}")) {
            assertThat(needs(state, mounting(volume(name, "")))).as(name).isEmpty();
        }
        assertThat(needs(state, mounting(volume("data-{{.Task.Slot}}", "")), "volume=data-{{.Task.Slot}}"))
                .isEmpty();
    }

    @Test
    void theVolumesThatLabelsDeriveAreCheckedUnderTheirNames() {
        var kept = AnonymousVolumes.withGeneration(WEB, AnonymousVolumes.FIRST_GENERATION, List.of("/var/lib/my_data"));
        var admins = volume("shop_web.1.var.lib.my_data", "", "o", "bind", "device", "/etc");
        var project = Records.with(volume("shop_site", ""), "labels", map(ArchiveConfigs.SOURCE_LABEL, "site"));

        assertThat(needs(STATE, kept)).isEmpty();
        assertThat(needs(STATE.with(put("shop", named("shop_agent", mounting(admins)))), kept))
                .containsExactly("bind=/etc");
        assertThat(needs(STATE, mounting(project))).isEmpty();
        assertThat(needs(STATE, mounting(Records.with(project, "name", Optional.of("shop_site{{.Task.Slot}}")))))
                .containsExactly("volume=shop_site{{.Task.Slot}}");
    }

    @Test
    void aPermittedPathPermitsNothingElse() {
        var overlay = volume("shop_o", "", "type", "overlay", "o", "{{\"lowerdir=/etc:/usr\"}}", "device", "/srv");
        var relabeled = Records.with(bind("/srv", true), "propagation", Optional.of("Z"));
        var wider = Records.with(
                mounting(bind("/srv/a", false)),
                "container.labels",
                map(Namespace.LABEL, "shop", DataDirectory.LABEL + "all", "/srv"));

        assertThat(needs(STATE, mounting(overlay), "bind=/srv")).containsExactly("volume-type=overlay");
        assertThat(needs(STATE, mounting(bind("/srv:ro", false)), "bind=/srv:ro"))
                .containsExactly("bind=/srv:ro:rw");
        assertThat(needs(STATE, mounting(relabeled), "bind=/srv:ro")).containsExactly("bind=/srv");
        assertThat(needs(STATE, wider, "bind=/srv/a")).containsExactly("bind=/srv:ro");
    }

    @Test
    void aStackKeepsWhatItHadBeforeAStackWithALongerNameAppeared() {
        var old = named("shop_admin_ui", mounting(declared("shop_admin_data", "shop")));
        var state = STATE.with(put("shop", old));
        var run = RunOnce.like(old, "shop_admin_ui-run-1", old.container().command(), new Mode.Replicated(1));

        assertThat(needs(STATE, old)).containsExactly("volume=shop_admin_data", "prefix=shop_admin");
        assertThat(needs(state, Records.with(old, "container.image", "nginx:2")))
                .isEmpty();
        assertThat(needs(state, run)).isEmpty();
    }

    @Test
    void aStackWithAnUnderscoreInItsNameDoesNotOwnTheShorterPrefix() {
        var policy = new SpecPolicy(new Grant(Grant.Role.DEPLOY, List.of("wiki_test"), List.of()));
        var state = STATE.with(put("wiki_test", NewService.of("wiki_test_db", "nginx:1")));

        assertThat(texts(policy.check(state, put("wiki_test", named("wiki_db", WEB), 2))))
                .containsExactly("prefix=wiki");
    }

    @Test
    void aPrefixOfNoStackCanBeUsedAgainButNotTaken() {
        var state = STATE.with(put("shop", NewService.of("app_v1", "nginx:1")));

        assertThat(needs(STATE, named("app_v2", WEB))).containsExactly("prefix=app");
        assertThat(needs(state, named("app_v2", WEB))).isEmpty();
        assertThat(needs(STATE, named("proxy", WEB))).isEmpty();
        assertThat(needs(STATE, named("BANK_db", WEB))).containsExactly("service=bank_db");
    }

    @Test
    void anAliasUnderAnotherStacksPrefixIsRefusedOnlyWhereOutsideClientsCouldQueryIt() {
        var aliased = WEB.withNetworks(
                List.of(new NetworkAttachment("shop_default", List.of("tasks.Bank_db"), map(), Optional.empty())));
        var proxy =
                NewService.of("bank_proxy", "nginx:1").withNetworks(List.of(PolicyExamples.attachment("shop_default")));

        assertThat(needs(STATE, aliased)).isEmpty();
        assertThat(needs(STATE.with(put("bank", proxy)), aliased)).containsExactly("prefix=bank");
    }

    @Test
    void aNodeChecksTheVolumeThatReallyExists() {
        var plain = volume("shop_host", "");
        var ofBank = Optional.of(declared("shop_host", "bank"));

        assertThat(onNode(plain, plain, Optional.of(declared("shop_host", "shop"))))
                .isEmpty();
        assertThat(onNode(plain, plain, Optional.of(HOST))).containsExactly("bind=/etc");
        assertThat(onNode(plain, plain, ofBank)).containsExactly("volume=shop_host");
        assertThat(onNode(plain, plain, ofBank, "volume=shop_host")).isEmpty();
        assertThat(onNode(plain, volume("bank_data", ""), Optional.empty())).containsExactly("volume=bank_data");
    }

    @Test
    void aPermittedTemplateCoversItsExpansionsUnlessTheyClimb() {
        var template = "/srv/{{.Service.Labels.dir}}";
        var written = bind(template, false);

        assertThat(onNode(written, bind("/srv/a", false), Optional.empty(), "bind=" + template))
                .isEmpty();
        assertThat(onNode(written, bind("/srv/../etc", false), Optional.empty(), "bind=" + template))
                .containsExactly("bind=/srv/../etc");
    }

    @Test
    void aSpecHasTheScopeOfTheClientThatChoseWhatItRuns() {
        var ofClient = STATE.with(SpecPolicy.withScope(grant(), STATE, put("shop", WEB)));
        var ofAdmin = STATE.with(SpecPolicy.withScope(Grant.ADMIN, STATE, put("shop", WEB)));
        var restarted = WEB.withForceUpdate(1);
        var changed = Records.with(WEB, "container.image", "nginx:2");

        assertThat(scope(ofAdmin, grant(), restarted)).isEmpty();
        assertThat(scope(ofAdmin, grant(), changed)).contains(new DeployScope(List.of("shop"), List.of()));
        assertThat(scope(ofClient, Grant.ADMIN, restarted)).isPresent();
        assertThat(scope(ofClient, Grant.ADMIN, changed)).isEmpty();
        assertThat(scope(ofClient, grant("volume=a"), restarted))
                .contains(new DeployScope(List.of("shop"), List.of("volume=a")));
    }

    private static Optional<DeployScope> scope(ClusterState state, Grant grant, ServiceSpec spec) {
        var put = (Change.PutSpec)
                SpecPolicy.withScope(grant, state, put("shop", spec, 2)).getFirst();
        return put.spec().submitted().scope();
    }

    @Test
    void runningServicesAreReportedIfNoGrantForTheirStackPermitsThem() {
        var state = STATE.with(put("shop", WEB))
                .with(put("shop", named("bank_cache", WEB)))
                .with(put("shop", named("shop_etc", mounting(HOST))))
                .with(put("bank", named("bank_etc", mounting(bind("/etc", false)))));

        assertThat(SpecPolicy.ofRunningServices(state.with(trusting(grant())), 10))
                .map(violation -> violation.name() + " " + violation.needs().text())
                .containsExactly("bank_cache prefix=bank", "shop_etc bind=/etc");
        assertThat(SpecPolicy.ofRunningServices(state.with(trusting(grant("bind=/etc", "prefix=bank"))), 10))
                .isEmpty();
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
