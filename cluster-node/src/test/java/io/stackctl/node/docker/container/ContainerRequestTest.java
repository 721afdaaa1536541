package io.stackctl.node.docker.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cluster.ClusterId;
import io.stackctl.cluster.NodeId;
import io.stackctl.fixtures.AssignmentBuilder;
import io.stackctl.fixtures.node.FakeRuntime;
import io.stackctl.node.agent.task.ContainerDefinitions;
import io.stackctl.node.agent.task.TaskTemplate;
import io.stackctl.node.docker.ApiVersion;
import io.stackctl.node.docker.ContainerDefinition;
import io.stackctl.node.docker.ContainerDefinition.Endpoint;
import io.stackctl.node.docker.ContainerDefinition.FileBind;
import io.stackctl.node.docker.ContainerDefinition.Networking;
import io.stackctl.node.docker.Labels;
import io.stackctl.node.docker.Owner;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.spec.Command;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.Resources;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ContainerRequestTest {
    private static final EngineTraits PLAIN = new EngineTraits(ApiVersion.OLDEST, false);
    private static final Owner OWNER = new Owner(new ClusterId("c1"), new NodeId("n1"));
    private static final Networking ON_FRONT = new Networking.ClusterNetworks(
            List.of(endpoint("net-front", "10.0.1.5"), endpoint("net-back", "10.0.2.9")));

    @Test
    void everythingASpecCanExpressIsPassedToTheEngine() {
        var task = AssignmentBuilder.task("t1")
                .command(new Command(
                        List.of("/entry"),
                        List.of("serve", "--fast"),
                        List.of("A=1", "GONE"),
                        Optional.of("/srv"),
                        Optional.of("app:web"),
                        List.of("audio"),
                        true,
                        true,
                        Optional.of(true)))
                .dns(new ContainerDns(
                        Optional.of("host"),
                        Optional.of("example.org"),
                        List.of(new ContainerDns.Host("db", "10.9.9.9")),
                        List.of("10.1.1.1"),
                        List.of("corp"),
                        List.of("use-vc")))
                .healthcheck(new Healthcheck(
                        List.of("CMD", "probe"),
                        Optional.of(Duration.ofSeconds(5)),
                        Optional.of(Duration.ofSeconds(2)),
                        Optional.of(Duration.ofSeconds(30)),
                        Optional.of(Duration.ofSeconds(1)),
                        Optional.of(4)))
                .privileges(new Privileges(
                        List.of("CAP_BPF"),
                        List.of("ALL"),
                        Immutable.sorted(Map.of("net.core.somaxconn", "1024")),
                        List.of(new Privileges.Ulimit("nofile", 1024, -1)),
                        true,
                        true,
                        List.of("no-new-privileges:true"),
                        Optional.of(-500),
                        Optional.of("default")))
                .access(new NodeAccess(
                                List.of(new NodeAccess.Device("/dev/fuse", "/dev/fuse0", "rw")),
                                List.of("c 1:3 mr"),
                                64 << 20,
                                new NodeAccess.Namespaces(
                                        Optional.of("host"),
                                        Optional.of("shareable"),
                                        Optional.of("host"),
                                        Optional.of("private"),
                                        Optional.of("host")),
                                Optional.of("/batch"),
                                Optional.of("runsc"),
                                List.of(),
                                Optional.empty())
                        .withSwappiness(0))
                .resources(new Resources(
                        new Resources.Limit(500_000_000, 64 << 20, 100),
                        new Resources.Reservation(0, 0, Immutable.emptyMap())))
                .logDriver(new LogDriver("vendor/driver:1", Immutable.sorted(Map.of("tag", "x"))))
                .stop("SIGQUIT", Duration.ofMillis(1500))
                .label("com.example", "yes")
                .port(port(80, Optional.of(8080), PortSpec.PublishMode.HOST))
                .port(port(81, Optional.empty(), PortSpec.PublishMode.HOST))
                .port(port(443, Optional.of(443), PortSpec.PublishMode.INGRESS))
                .build();
        var mounts = List.<MountSpec>of(
                new MountSpec.Bind("/host", "/a", true, Optional.of("rslave"), false),
                new MountSpec.Bind("/made", "/b", false, Optional.empty(), true),
                new MountSpec.Volume(
                        Optional.of("data"),
                        "/c",
                        false,
                        true,
                        Optional.of("sub/folder"),
                        Immutable.sorted(Map.of("k", "v")),
                        Optional.of(new MountSpec.Driver("nfs", Immutable.sorted(Map.of("o", "ro"))))),
                new MountSpec.Tmpfs("/d", false, 1024, Optional.of(01777), List.of()));
        var order = new ContainerDefinition(
                Labels.containerName(task),
                "t1",
                task.spec(),
                Labels.of(task, OWNER),
                task.spec().container().command().environment(),
                task.spec().container().dns().hostname(),
                mounts,
                List.of(new FileBind(Path.of("/run/secrets/t1/0"), "/run/secrets/password")),
                ON_FRONT);

        assertThat(json(ContainerRequest.of(order, PLAIN).toString())).isEqualTo(json("""
                {"Image": "app:1", "Entrypoint": ["/entry"], "Cmd": ["serve", "--fast"], "WorkingDir": "/srv",
                 "User": "app:web", "Tty": true, "OpenStdin": true, "Env": ["A=1", "GONE"], "Hostname": "host",
                 "Domainname": "example.org", "StopSignal": "SIGQUIT", "StopTimeout": 2,
                 "Labels": {"com.docker.swarm.node.id": "n1", "com.docker.swarm.service.id": "id-of-web",
                   "com.docker.swarm.service.name": "web", "com.docker.swarm.task": "", "com.docker.swarm.task.id": "t1",
                   "com.docker.swarm.task.name": "web.1.t1", "com.example": "yes", "io.stackctl.cluster": "c1",
                   "io.stackctl.node": "n1", "io.stackctl.service": "id-of-web", "io.stackctl.task": "t1",
                   "io.stackctl.version": "1"},
                 "Healthcheck": {"Test": ["CMD", "probe"], "Interval": 5000000000, "Timeout": 2000000000,
                   "StartPeriod": 30000000000, "StartInterval": 1000000000, "Retries": 4},
                 "ExposedPorts": {"80/tcp": {}, "81/tcp": {}, "443/tcp": {}},
                 "HostConfig": {"RestartPolicy": {"Name": "no"}, "NetworkMode": "net-front",
                   "PortBindings": {"80/tcp": [{"HostIp": "", "HostPort": "8080"}],
                     "81/tcp": [{"HostIp": "", "HostPort": ""}]},
                   "Mounts": [
                     {"Type": "bind", "Target": "/a", "ReadOnly": true, "Source": "/host",
                       "BindOptions": {"Propagation": "rslave"}},
                     {"Type": "volume", "Target": "/c", "ReadOnly": false, "Source": "data", "VolumeOptions":
                       {"NoCopy": true, "Labels": {"k": "v"}, "Subpath": "sub/folder",
                        "DriverConfig": {"Name": "nfs", "Options": {"o": "ro"}}}},
                     {"Type": "tmpfs", "Target": "/d", "ReadOnly": false,
                       "TmpfsOptions": {"SizeBytes": 1024, "Mode": 1023}},
                     {"Type": "bind", "Source": "/run/secrets/t1/0", "Target": "/run/secrets/password",
                       "ReadOnly": true}],
                   "Binds": ["/made:/b:rw"], "CapAdd": ["CAP_BPF"], "CapDrop": ["ALL"],
                   "SecurityOpt": ["no-new-privileges:true"], "Sysctls": {"net.core.somaxconn": "1024"},
                   "Ulimits": [{"Name": "nofile", "Soft": 1024, "Hard": -1}], "ReadonlyRootfs": true,
                   "Privileged": true, "OomScoreAdj": -500, "Isolation": "default", "GroupAdd": ["audio"],
                   "Devices": [{"PathOnHost": "/dev/fuse", "PathInContainer": "/dev/fuse0",
                     "CgroupPermissions": "rw"}], "DeviceCgroupRules": ["c 1:3 mr"], "ShmSize": 67108864,
                   "PidMode": "host", "IpcMode": "shareable", "UsernsMode": "host", "CgroupnsMode": "private",
                   "UTSMode": "host", "CgroupParent": "/batch", "Runtime": "runsc", "MemorySwappiness": 0,
                   "Init": true, "ExtraHosts": ["db:10.9.9.9"],
                   "LogConfig": {"Type": "vendor/driver:1", "Config": {"tag": "x"}},
                   "NanoCpus": 500000000, "Memory": 67108864, "PidsLimit": 100},
                 "NetworkingConfig": {"EndpointsConfig": {"net-front":
                   {"IPAMConfig": {"IPv4Address": "10.0.1.5"}, "MacAddress": "02:42:0a:00:01:05"}}}}
                """));
        assertThat(ContainerRequest.minApiVersion(order)).isEqualTo(ApiVersion.VOLUME_SUBPATH);
        assertThat(ContainerRequest.ignoredSettings(order, ApiVersion.OLDEST, false))
                .hasSize(1);
        assertThat(ContainerRequest.ignoredSettings(order, ApiVersion.PREFERRED, false))
                .isEmpty();
    }

    @Test
    void whatASpecLeavesOutIsLeftToImageAndEngine() {
        var task = AssignmentBuilder.task("t1").build();
        var order = new ContainerDefinition(
                Labels.containerName(task),
                "t1",
                task.spec(),
                Labels.of(task, OWNER),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                new Networking.Predefined("host"));

        var body = ContainerRequest.of(order, PLAIN);

        assertThat(body.propertyNames())
                .containsExactly("Image", "Tty", "OpenStdin", "StopTimeout", "Labels", "HostConfig");
        assertThat(body.path("HostConfig").path("NetworkMode").asString("")).isEqualTo("host");
        assertThat(ContainerRequest.minApiVersion(order)).isEqualTo(ApiVersion.OLDEST);
    }

    @Test
    void anEngineThatCanIsGivenAllNetworksWithTheirAddressesAtOnce() {
        var order = order(new FileBind(Path.of("/run/secrets/t1/0"), "/run/secrets/password"));

        var body = ContainerRequest.of(order, new EngineTraits(ApiVersion.ALL_NETWORKS, false));

        assertThat(json(body.path("NetworkingConfig").toString())).isEqualTo(json("""
                {"EndpointsConfig": {
                   "net-front": {"IPAMConfig": {"IPv4Address": "10.0.1.5"}, "MacAddress": "02:42:0a:00:01:05"},
                   "net-back": {"IPAMConfig": {"IPv4Address": "10.0.2.9"}, "MacAddress": "02:42:0a:00:02:09"}}}
                """));
    }

    /** SELinux denies a container access to files without the container's label. */
    @Test
    void anEngineWithSelinuxLabelsOurFilesAndNoOthers() {
        var order = order(
                new FileBind(Path.of("/run/secrets/t1/0"), "/run/secrets/password"),
                new FileBind(Path.of("/run/secrets/t1/1"), "/a:b"));

        var host = ContainerRequest.of(order, new EngineTraits(ApiVersion.OLDEST, true))
                .path("HostConfig");

        assertThat(host.path("Binds"))
                .extracting(JsonNode::asString)
                .containsExactly("/run/secrets/t1/0:/run/secrets/password:ro,Z");
        assertThat(host.path("Mounts"))
                .extracting(mount -> mount.path("Source").asString(""))
                .containsExactly("/home", "/run/secrets/t1/1");
        assertThat(ContainerRequest.ignoredSettings(order, ApiVersion.PREFERRED, true))
                .containsExactly(
                        "the container may be unable to read /a:b: the engine cannot set an SELinux label on a file whose path contains a colon");
    }

    @Test
    void aTmpfsGetsItsSupportedOptionsEvenIfItsTargetIsATemplate() throws RuntimeFailure {
        var task = AssignmentBuilder.task("t1")
                .mount(new MountSpec.Tmpfs(
                        "/{{.Task.ID}}", true, 1024, Optional.of(0700), List.of("uid=33", "rbind", "exec")))
                .mount(new MountSpec.Tmpfs("/plain", false, 0, Optional.empty(), List.of()))
                .build();
        var template = new TaskTemplate(task, OWNER.node(), () -> new FakeRuntime(OWNER).describe());

        var host = ContainerRequest.of(ContainerDefinitions.of(task, OWNER, List.of(), List.of(), template), PLAIN)
                .path("HostConfig");

        assertThat(host.path("Tmpfs")).isEqualTo(json("{\"/t1\": \"size=1024,mode=700,ro,exec,uid=33\"}"));
        assertThat(host.path("Mounts").findValuesAsString("Target")).containsExactly("/plain");
    }

    @Test
    void theEnginesResolverForwardsToTheNodesDnsServer() {
        var front = new Endpoint(
                "net-front",
                Ipv4Address.parse("10.0.1.5").orElseThrow(),
                Immutable.emptyMap(),
                Optional.empty(),
                Ipv4Address.parse("10.0.1.1"));

        var host = ContainerRequest.of(order().with(new Networking.ClusterNetworks(List.of(front))), PLAIN)
                .path("HostConfig");

        assertThat(host.path("Dns")).hasToString("[\"10.0.1.1\"]");
        assertThat(host.path("DnsOptions"))
                .as("overrides the host's options, which may include ndots")
                .hasToString("[\"attempts:5\"]");
    }

    private static ContainerDefinition order(FileBind... files) {
        var task = AssignmentBuilder.task("t1").build();
        return new ContainerDefinition(
                Labels.containerName(task),
                "t1",
                task.spec(),
                Labels.of(task, OWNER),
                List.of(),
                Optional.empty(),
                List.of(new MountSpec.Bind("/home", "/home", true, Optional.empty(), false)),
                List.of(files),
                ON_FRONT);
    }

    private static Endpoint endpoint(String network, String address) {
        return new Endpoint(network, Ipv4Address.parse(address).orElseThrow(), Immutable.emptyMap());
    }

    private static PortSpec port(int target, Optional<Integer> published, PortSpec.PublishMode mode) {
        return new PortSpec(target, published, PortSpec.Protocol.TCP, mode, Optional.empty());
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }
}
