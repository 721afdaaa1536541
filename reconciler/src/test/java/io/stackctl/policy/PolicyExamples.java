package io.stackctl.policy;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.cluster.Progress;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.ServiceId;
import io.stackctl.cluster.SpecVersion;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredImage;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.NewService;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** For each field with the verdict {@code checked}, changes that the policy refuses. The caller's stack is {@code shop}. */
final class PolicyExamples {
    static final ServiceSpec WEB = NewService.of("shop_web", "nginx:1");

    private static final String UPLOADED = "stackctl.internal/ledger:1@sha256:" + "0".repeat(64);

    /** Has the stacks {@code shop}, {@code shop_admin} and {@code bank}, with a network, a secret and a config each. */
    static final ClusterState STATE = ClusterState.EMPTY
            .with(stack("shop"))
            .with(stack("shop_admin"))
            .with(stack("bank"))
            .with(new Change.PutImage(
                    new StoredImage("bank", "ledger:1", UPLOADED, List.of(), true, Instant.EPOCH, Optional.empty())))
            .with(put("bank", NewService.of("bank_db", "postgres:17")));

    /** {@code field} is the field that causes the violation, as named in the verdicts. */
    record Example(String field, String needs, List<Change> changes) {
        @Override
        public String toString() {
            return field + ": " + needs;
        }
    }

    private PolicyExamples() {}

    static List<Example> all() {
        var host = Optional.of("host");
        var lan = network("shop", "shop_lan");
        return List.of(
                set("Privileges.privileged", "privileged", "container.privileges.privileged", true),
                set(
                        "Privileges.capabilitiesAdded",
                        "capability=SYS_ADMIN",
                        "container.privileges.capabilitiesAdded",
                        List.of("CAP_SYS_ADMIN")),
                set(
                        "Privileges.securityOptions",
                        "security-opt=seccomp=unconfined",
                        "container.privileges.securityOptions",
                        List.of("no-new-privileges:true", "seccomp=unconfined")),
                set(
                        "NodeAccess.devices",
                        "device=/dev/sda",
                        "container.access.devices",
                        List.of(new NodeAccess.Device("/dev/sda", "/dev/x", "r"))),
                set(
                        "NodeAccess.deviceRules",
                        "device-rule=b *:* rwm",
                        "container.access.deviceRules",
                        List.of("b *:* rwm")),
                set("NodeAccess.cgroupParent", "cgroup-parent=/", "container.access.cgroupParent", Optional.of("/")),
                set("NodeAccess.runtime", "runtime=nvidia", "container.access.runtime", Optional.of("nvidia")),
                set("NodeAccess.Namespaces.process", "namespace=pid:host", "container.access.namespaces.process", host),
                set(
                        "NodeAccess.Namespaces.ipc",
                        "namespace=ipc:container:db",
                        "container.access.namespaces.ipc",
                        Optional.of("container:db")),
                set("NodeAccess.Namespaces.user", "namespace=user:host", "container.access.namespaces.user", host),
                set(
                        "NodeAccess.Namespaces.cgroup",
                        "namespace=cgroup:host",
                        "container.access.namespaces.cgroup",
                        host),
                set("NodeAccess.Namespaces.uts", "namespace=uts:host", "container.access.namespaces.uts", host),
                set(
                        "ContainerSpec.logDriver",
                        "log-driver=syslog",
                        "container.logDriver",
                        Optional.of(new LogDriver("syslog", map()))),
                set("ContainerSpec.image", "image=sha256:0a1b", "container.image", "sha256:0a1b"),
                set(
                        "ContainerSpec.labels",
                        "label=" + Namespace.LABEL + "=bank",
                        "container.labels",
                        map(Namespace.LABEL, "bank")),
                set(
                        "ContainerSpec.labels",
                        "label=com.docker.swarm.task.id=x",
                        "container.labels",
                        map("com.docker.swarm.task.id", "x")),
                set("ServiceSpec.labels", "service=bank_db", "labels", map(RunOnce.SOURCE_LABEL, "bank_db")),
                set(
                        "ContainerSpec.secrets",
                        "secret=bank_key",
                        "container.secrets",
                        List.of(file("shop_key"), file("bank_key"))),
                set(
                        "ContainerSpec.configs",
                        "config=bank_conf",
                        "container.configs",
                        List.of(file("shop_conf"), file("bank_conf"))),
                attached("namespace=network:host", "host"),
                attached("network=bank_default", "bank_default"),
                attached("network=bridge", "bridge"),
                set(
                        "NodeAccess.deviceRequests",
                        "device-request=gpu",
                        "container.access.deviceRequests",
                        List.of(new DeviceRequest("", DeviceRequest.ALL, List.of(), List.of("gpu"), map()))),
                set(
                        "Hooks.Hook.privileged",
                        "privileged",
                        "container.command.hooks.preStop",
                        List.of(hook(Optional.empty(), true))),
                set(
                        "Hooks.Hook.image",
                        "image=" + UPLOADED,
                        "container.command.hooks.preStart",
                        List.of(hook(Optional.of(UPLOADED), false))),
                set("ContainerSpec.image", "image=" + UPLOADED, "container.image", UPLOADED),
                set(
                        "ContainerSpec.image",
                        "image=stackctl.internal/ledger:1",
                        "container.image",
                        "stackctl.internal/ledger:1"),
                mounted("MountSpec.Bind.source", "bind=/etc", bind("/etc", false)),
                mounted("MountSpec.Bind.source", "bind=/var/run/docker.sock:ro", bind("/var/run/docker.sock", true)),
                mounted("MountSpec.NamedPipe.source", "bind=pipe", new MountSpec.NamedPipe("pipe", "/pipe", false)),
                set("ServiceSpec.name", "prefix=bank", "name", "bank_cache"),
                new Example(
                        "NetworkSpec.name",
                        "prefix=wiki",
                        List.of(new Change.PutNetwork(network("shop", "wiki_default")))),
                new Example(
                        "SecretSpec.name",
                        "prefix=shop_admin",
                        List.of(new Change.PutSecret(Records.with(
                                Records.with(
                                        STATE.secrets()
                                                .get(new SecretId("shop"))
                                                .orElseThrow(),
                                        "id",
                                        new SecretId("new")),
                                "name",
                                "shop_admin_token")))),
                new Example(
                        "ConfigSpec.name",
                        "prefix=bank",
                        List.of(new Change.PutConfig(Records.with(
                                Records.with(
                                        STATE.configs()
                                                .get(new ConfigId("shop"))
                                                .orElseThrow(),
                                        "id",
                                        new ConfigId("new")),
                                "name",
                                "Bank_site")))),
                mounted(
                        "MountSpec.Volume.subpath",
                        "subpath=../../bank_data/_data",
                        Records.with(volume("shop_data", ""), "subpath", Optional.of("../../bank_data/_data"))),
                mounted(
                        "MountSpec.Volume.labels",
                        "label=" + Namespace.LABEL + "=bank",
                        Records.with(volume("shop_data", ""), "labels", map(Namespace.LABEL, "bank"))),
                named("shop_admin {{- \"_data\"}}"),
                named("bank_data"),
                named("data"),
                named("shop_admin_data"),
                named("shop_{{\"admin_data\"}}"),
                named("{{.Service.Labels.volume}}"),
                driven("volume-driver=local-persist", "local-persist", "mountpoint", "/etc"),
                driven("bind=/etc", "local", "type", "none", "o", "bind", "device", "/etc"),
                driven("bind=/etc", "", "type", "nfs", "o", "ro,rbind", "device", "/etc"),
                driven("bind=/etc", "", "type", "tmpfs", "o", "{{\"bind\"}}", "device", "/etc"),
                driven("volume-type=ext4", "", "type", "ext4", "device", "/dev/sda1"),
                driven("volume-type=overlay", "", "type", "overlay", "o", "lowerdir=/etc:/usr", "device", "overlay"),
                new Example(
                        "NetworkSpec.driver",
                        "network-driver=macvlan",
                        List.of(new Change.PutNetwork(Records.with(lan, "spec.driver", "macvlan")))),
                new Example(
                        "NetworkSpec.driverOptions",
                        "network-option=com.docker.network.bridge.name=docker0",
                        List.of(new Change.PutNetwork(Records.with(
                                lan,
                                "spec.driverOptions",
                                map("encrypted", "", "com.docker.network.bridge.name", "docker0"))))));
    }

    private static Example set(String field, String needs, String path, Object value) {
        return new Example(field, needs, put("shop", Records.with(WEB, path, value)));
    }

    private static Example attached(String needs, String network) {
        return set(
                "NetworkAttachment.network",
                needs,
                "networks",
                List.of(attachment("shop_default"), attachment(network)));
    }

    private static Example mounted(String field, String needs, MountSpec mount) {
        return set(field, needs, "container.mounts", List.of(mount));
    }

    private static Example named(String volume) {
        return mounted("MountSpec.Volume.name", "volume=" + volume, volume(volume, ""));
    }

    private static Example driven(String needs, String driver, String... options) {
        return mounted("MountSpec.Volume.driver", needs, volume("shop_data", driver, options));
    }

    private static Hooks.Hook hook(Optional<String> image, boolean privileged) {
        return new Hooks.Hook(List.of("true"), image, Optional.empty(), Optional.empty(), List.of(), privileged);
    }

    static MountSpec bind(String source, boolean readOnly) {
        return new MountSpec.Bind(source, "/mnt", readOnly, Optional.empty(), false);
    }

    static MountSpec.Volume volume(String name, String driver, String... options) {
        return new MountSpec.Volume(
                Optional.of(name),
                "/" + name,
                false,
                false,
                Optional.empty(),
                map(),
                Optional.of(new MountSpec.Driver(driver, map(options))));
    }

    static NetworkAttachment attachment(String network) {
        return new NetworkAttachment(network, List.of(), map(), Optional.empty());
    }

    static FileReference file(String name) {
        return new FileReference(name, Optional.empty(), name, "0", "0", 0);
    }

    static SortedMap<String, String> map(String... pairs) {
        var map = new TreeMap<String, String>();
        for (int index = 0; index < pairs.length; index += 2) {
            map.put(pairs[index], pairs[index + 1]);
        }
        return map;
    }

    /** The changes that create a service in a stack. */
    static List<Change> put(String stack, ServiceSpec spec) {
        return put(stack, spec, 1);
    }

    static List<Change> put(String stack, ServiceSpec spec, int version) {
        var service = new Service(
                new ServiceId(spec.name()),
                Optional.of(new StackId(stack)),
                spec.name(),
                new SpecVersion(version),
                Optional.empty(),
                Progress.SETTLED,
                List.of(),
                Instant.EPOCH,
                Instant.EPOCH,
                false);
        return List.of(new Change.PutSpec(service.spec(), spec), new Change.PutService(service));
    }

    static Network network(String stack, String name) {
        var spec = new NetworkSpec(name, "overlay", map(), false, false, map(), List.of());
        return new Network(
                new NetworkId(name),
                Optional.of(new StackId(stack)),
                spec,
                Optional.empty(),
                new TreeMap<>(),
                Optional.empty(),
                Instant.EPOCH,
                false);
    }

    private static List<Change> stack(String name) {
        var id = Optional.of(new StackId(name));
        var version = new ContentVersion("v1");
        var content = Bytes.of(new byte[1]);
        return List.of(
                new Change.PutStack(new Stack(id.get(), name, List.of(), false)),
                new Change.PutNetwork(network(name, name + "_default")),
                new Change.PutSecret(new StoredSecret(
                        new SecretId(name), id, name + "_key", version, map(), content, Instant.EPOCH)),
                new Change.PutConfig(new StoredConfig(
                        new ConfigId(name), id, name + "_conf", version, map(), content, Instant.EPOCH)));
    }
}
