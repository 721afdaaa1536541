package io.stackctl.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.Resources;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.copy.ContainerSpecCopy;
import io.stackctl.spec.copy.PrivilegesCopy;
import io.stackctl.spec.copy.ServiceSpecCopy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests which differences in spelling and order replace tasks, and that the diff names exactly those. */
class EquivalentSpecsTest {
    private static final ServiceSpec WEB = Specs.service("demo_web");

    @Test
    void theOrderOfMountsIsNoChange() {
        assertEquivalent(mounts("/a", "/b"), mounts("/b", "/a"));
    }

    @Test
    void onlyTheAddressesOfOneExtraHostAreOrdered() {
        var db = new ContainerDns.Host("db", "192.0.2.1");
        var hosts = List.of(db, new ContainerDns.Host("cache", "192.0.2.2"));
        var addresses = List.of(db, new ContainerDns.Host("db", "192.0.2.2"));
        assertEquivalent(dns(hosts, List.of()), dns(hosts.reversed(), List.of()));
        assertReplaces(dns(addresses, List.of()), dns(addresses.reversed(), List.of()), "extra_hosts db");
    }

    @Test
    void dnsServersAreOrdered() {
        var servers = List.of("192.0.2.1", "192.0.2.2");
        assertReplaces(dns(List.of(), servers), dns(List.of(), servers.reversed()), "dns");
    }

    @Test
    void anEmptyHealthcheckIsNoChange() {
        var empty = new Healthcheck(
                List.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
        assertEquivalent(WEB, WEB.withContainer(WEB.container().withHealthcheck(empty)));
    }

    @Test
    void differentValuesThatPrintAlikeAreNamed() {
        assertReplaces(Specs.environment(WEB, "A="), Specs.environment(WEB, "A=\"\""), "environment");
    }

    @Test
    void renewedAnonymousVolumesAreNamed() {
        assertReplaces(
                Specs.labels(WEB, AnonymousVolumes.LABEL, "1"),
                Specs.labels(WEB, AnonymousVolumes.LABEL, "2"),
                "deploy.labels " + AnonymousVolumes.LABEL);
    }

    @Test
    void theSpellingOfASignalIsNoChange() {
        for (var spelling : List.of("TERM", "term", "SigTerm", "15")) {
            assertEquivalent(signal("SIGTERM"), signal(spelling));
        }
        assertReplaces(signal("SIGTERM"), signal("2"), "stop_signal");
        assertReplaces(signal("SIG15"), signal("15"), "stop_signal");
    }

    @Test
    void defaultsThatTheImageOrEngineCanOverrideAreChanges() {
        assertReplaces(WEB, signal("SIGTERM"), "stop_signal");
        assertReplaces(WEB, securityOption("no-new-privileges=false"), "security_opt");
    }

    @Test
    void aChangeIsShownAsWritten() {
        assertThat(SpecDiff.between(signal("15"), signal("quit")).fields())
                .containsExactly(new FieldChange("stop_signal", Optional.of("15"), Optional.of("quit"), false, true));
    }

    @Test
    void zerosInAHealthcheckAreNoChange() {
        var zero = Optional.of(Duration.ZERO);
        var check = new Healthcheck(List.of(), zero, zero, zero, zero, Optional.of(0));
        assertEquivalent(WEB, WEB.withContainer(WEB.container().withHealthcheck(check)));
    }

    @Test
    void fixedDefaultsAreNoChange() {
        assertEquivalent(WEB, privileges(Privileges.NORMAL.withOomScoreAdjustment(0)));
        assertEquivalent(
                WEB,
                privileges(PrivilegesCopy.of(Privileges.NORMAL)
                        .isolation(Optional.of("default"))
                        .build()));
        var unlimited = new Resources(new Resources.Limit(0, 0, -1), Resources.NONE.reservation());
        assertEquivalent(WEB, ServiceSpecCopy.of(WEB).resources(unlimited).build());
    }

    @Test
    void theSpellingOfASecurityOptionIsNoChange() {
        assertEquivalent(securityOption("seccomp:unconfined"), securityOption("seccomp=unconfined"));
        assertEquivalent(securityOption("no-new-privileges"), securityOption("no-new-privileges:true"));
        assertEquivalent(securityOption("label:type:a"), securityOption("label=type:a"));
    }

    private static ServiceSpec signal(String signal) {
        return WEB.withContainer(ContainerSpecCopy.of(WEB.container())
                .stopSignal(Optional.of(signal))
                .build());
    }

    private static ServiceSpec securityOption(String option) {
        return privileges(PrivilegesCopy.of(Privileges.NORMAL)
                .securityOptions(List.of(option))
                .build());
    }

    private static ServiceSpec privileges(Privileges privileges) {
        return WEB.withContainer(WEB.container().withPrivileges(privileges));
    }

    private static void assertEquivalent(ServiceSpec before, ServiceSpec after) {
        assertThat(after.keepsTasksOf(before)).isTrue();
        assertThat(SpecDiff.between(before, after).fields()).isEmpty();

        var deploys = new Deploys("node-a");
        deploys.deploy(Specs.stack("demo", before));
        deploys.settle();
        assertThat(deploys.deploy(Specs.stack("demo", after)).isEmpty()).isTrue();
    }

    private static void assertReplaces(ServiceSpec before, ServiceSpec after, String path) {
        assertThat(after.keepsTasksOf(before)).isFalse();
        assertThat(SpecDiff.between(before, after).fields())
                .allMatch(FieldChange::replacesTasks)
                .extracting(FieldChange::path)
                .containsExactly(path);
    }

    private static ServiceSpec mounts(String... targets) {
        return WEB.withContainer(WEB.container()
                .withMounts(Stream.of(targets)
                        .<MountSpec>map(target -> new MountSpec.Tmpfs(target, false, 0, Optional.empty(), List.of()))
                        .toList()));
    }

    private static ServiceSpec dns(List<ContainerDns.Host> hosts, List<String> servers) {
        var dns = new ContainerDns(Optional.empty(), Optional.empty(), hosts, servers, List.of(), List.of());
        return WEB.withContainer(ContainerSpecCopy.of(WEB.container()).dns(dns).build());
    }
}
