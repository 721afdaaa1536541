package io.stackctl.simulation.operator;

import io.stackctl.simulation.engine.EveryMinute;
import io.stackctl.simulation.engine.Images;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.ContainerDns;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Healthcheck;
import io.stackctl.spec.Hooks;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.spec.Lease;
import io.stackctl.spec.LogDriver;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values that the random operator gives to each of the {@link SpecFields}. */
final class SpecValues {
    static final String ZONE = "zone";

    private static final Optional<String> NONE = Optional.empty();
    private static final SortedMap<String, String> EMPTY = Immutable.emptyMap();
    private static final Ipv4Address ADDRESS = Ipv4Address.parse("10.9.0.200").orElseThrow();

    private static final List<Record> SAMPLES = List.of(
            new Mode.Replicated(3),
            new Mode.ReplicatedJob(1, 2),
            new Hooks.Hook(List.of("true"), NONE, NONE, NONE, List.of(), false),
            new ContainerDns.Host("host", "192.0.2.1"),
            new MountSpec.Bind("/host", "/data", true, NONE, false),
            new MountSpec.Volume(Optional.of("a_data"), "/data", false, false, NONE, EMPTY, Optional.empty()),
            new MountSpec.Driver("local", EMPTY),
            new MountSpec.Tmpfs("/data", false, 0, Optional.empty(), List.of()),
            new MountSpec.NamedPipe("/pipe", "/data", false),
            new FileReference("one", Optional.empty(), "/file", "0", "0", 0444),
            new Healthcheck(
                    List.of("CMD", "true"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty()),
            new Privileges.Ulimit("nofile", 1, 2),
            new NodeAccess.Device("/dev/fuse", "/dev/fuse", "rwm"),
            new DeviceRequest("nvidia", 0, List.of(), List.of("gpu"), EMPTY),
            new LogDriver("local", EMPTY),
            new Constraint("node.labels." + ZONE, Constraint.Operator.EQUAL, "east"),
            new Platform("linux", "amd64"),
            new NetworkAttachment("one", List.of(), EMPTY, Optional.empty()),
            ADDRESS,
            new PortSpec(
                    80,
                    Optional.of(8080),
                    PortSpec.Protocol.TCP,
                    PortSpec.PublishMode.INGRESS,
                    NONE,
                    Optional.empty(),
                    false),
            new Lease(Duration.ofSeconds(30)),
            new ServiceSpec.Dependencies(Immutable.emptyMap()),
            new Schedule(EveryMinute.CRON, "UTC", Schedule.Overlap.SKIP, 1));

    private static final SortedMap<String, List<?>> VALUES = new TreeMap<>();

    static {
        addRolloutFields();
        addServiceFields();
        addContainerFields();
        addStorageFields();
        addHostFields();
    }

    private SpecValues() {}

    static List<String> paths() {
        return List.copyOf(VALUES.keySet());
    }

    /** The field's values, as a script writes them. */
    static List<String> of(String path) {
        return values(path).stream().map(SpecValues::text).toList();
    }

    static Object parse(String path, String text) {
        int index = of(path).indexOf(text);
        if (index < 0) {
            throw new IllegalArgumentException(path + " takes one of " + of(path) + ", not " + text);
        }
        return values(path).get(index);
    }

    static Record sample(Class<?> type) {
        return SAMPLES.stream()
                .filter(type::isInstance)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("add a sample of " + type));
    }

    private static List<?> values(String path) {
        return Objects.requireNonNull(VALUES.get(path), path);
    }

    private static String text(Object value) {
        return switch (value) {
            case Optional<?> optional -> optional.map(SpecValues::text).orElse("none");
            case List<?> list -> list.isEmpty() ? "none" : text(list.getLast());
            case Duration duration -> duration.toSeconds() + "s";
            case Record sample -> sample.getClass().getSimpleName();
            default -> value.toString();
        };
    }

    private static void addRolloutFields() {
        add("mode", List.of(new Mode.Replicated(3), new Mode.Global(), new Mode.GlobalJob()));
        add("mode.Replicated.replicas", List.of(0, 1, 2, 3, 4, 6));
        add("mode.ReplicatedJob.{concurrent,completions}", List.of(1, 2));
        add(
                "container.image",
                List.of("good:1", "good:2", "good:3", "broken:1", "late:1", "hanging:1", "fails-on:n0", "fails-on:n2"));
        add("forceUpdate", List.of(0L, 1L, 2L));
        add("restart.condition", List.of(Restart.Condition.values()));
        add("restart.delay", seconds(2, 10, 50));
        add("restart.maxAttempts", List.of(0, 1, 3));
        add("restart.window", seconds(0, 60));
        add("{update,rollback}.parallelism", List.of(0, 1, 2));
        add("{update,rollback}.delay", seconds(0, 3));
        add("{update,rollback}.monitor", seconds(2, 5));
        add("{update,rollback}.maxFailureRatio", List.of(0.0, 0.5));
        add("{update,rollback}.order", List.of(Rollout.Order.values()));
        addFlags("{update,rollback}.{orderUnset,onFailureUnset}");
        add("update.onFailure", List.of(Rollout.OnFailure.values()));
        add("rollback.onFailure", List.of(Rollout.OnFailure.PAUSE, Rollout.OnFailure.CONTINUE));
        add("timings.drain", seconds(0, 1, 4));
        add("timings.progressDeadline", seconds(30, 60, 600));
        add("timings.lease", optional(sample(Lease.class)));
        add("timings.lease.time", seconds(30, 60));
        add("placement.constraints", list(sample(Constraint.class)));
        add("placement.constraints.key", List.of("node.labels." + ZONE, "node.labels.rack"));
        add("placement.constraints.operator", List.of(Constraint.Operator.values()));
        add("placement.constraints.value", List.of("east", "west"));
        add("placement.preferences", list("node.labels." + ZONE));
        add("placement.maxReplicasPerNode", List.of(0, 1, 2));
        add("placement.{platforms,imagePlatforms}", list(sample(Platform.class)));
        add("placement.{platforms,imagePlatforms}.os", List.of("linux", "windows"));
        add("placement.{platforms,imagePlatforms}.architecture", List.of("amd64", "arm64"));
    }

    private static void addServiceFields() {
        add("{labels,container.labels}", map("team", "one"));
        add("resources.{limit,reservation}.nanoCpus", List.of(0L, 1_000_000L));
        add("resources.limit.{memoryBytes,pids}", List.of(0L, 1L << 30));
        add("resources.reservation.memoryBytes", List.of(0L, 400L, 600L));
        add("resources.reservation.generic", map("gpu", 1L));
        add("networks", list(sample(NetworkAttachment.class)));
        add("networks.network", List.of("one", "two"));
        add("networks.aliases", list("alias"));
        add("networks.driverOptions", map("option", "one"));
        add("networks.address", optional(ADDRESS));
        add("networks.address.bits", List.of(ADDRESS.bits(), ADDRESS.bits() + 1));
        add("ports", list(sample(PortSpec.class)));
        add("ports.target", List.of(80, 81));
        add("ports.published", optional(8081));
        add("ports.protocol", List.of(PortSpec.Protocol.values()));
        add("ports.mode", List.of(PortSpec.PublishMode.values()));
        add("ports.hostAddress", optional("127.0.0.1"));
        add("ports.parkTimeout", optional(Duration.ofSeconds(5)));
        addFlags("ports.proxyProtocol");
        add("endpointMode", List.of(EndpointMode.values()));
        add("dependencies", optional(sample(ServiceSpec.Dependencies.class)));
        add("dependencies.on", map("db", ServiceSpec.Dependencies.Condition.STARTED));
        add("preDeploy", List.of(List.of(), List.of(Images.COMMAND, "good"), List.of(Images.COMMAND, "broken")));
        add("schedule", optional(sample(Schedule.class)));
        add("schedule.cron", List.of(EveryMinute.CRON, "0 0 * * *"));
        add("schedule.zone", List.of("UTC", "Europe/Berlin"));
        add("schedule.overlap", List.of(Schedule.Overlap.values()));
        add("schedule.keep", List.of(1, 2));
    }

    private static void addContainerFields() {
        String hooks = "container.command.hooks.{preStart,postStart,preStop}";
        add(hooks, list(sample(Hooks.Hook.class)));
        add(hooks + ".command", List.of(List.of("one"), List.of("two")));
        add(hooks + ".image", optional("good:1"));
        addFlags(hooks + ".privileged");
        for (String process : List.of("container.command", hooks)) {
            add(process + ".environment", list("A=1"));
            add(process + ".workingDirectory", optional("/srv"));
            add(process + ".user", optional("1000"));
        }
        add("container.command.{entrypoint,arguments,groups}", list("one"));
        addFlags("container.command.{tty,openStdin}");
        add("container.command.init", optional(true));
        add("container.dns.{hostname,domain}", optional("one"));
        add("container.dns.hosts", list(sample(ContainerDns.Host.class)));
        add("container.dns.hosts.name", List.of("one", "two"));
        add("container.dns.hosts.address", List.of("192.0.2.1", "192.0.2.2"));
        add("container.dns.servers", list("192.0.2.1"));
        add("container.dns.{search,options}", list("one"));
        add("container.healthcheck", optional(sample(Healthcheck.class)));
        add("container.healthcheck.test", list("NONE"));
        add("container.healthcheck.{interval,timeout,startPeriod,startInterval}", optional(Duration.ofSeconds(1)));
        add("container.healthcheck.retries", optional(2));
        add("container.stopSignal", optional("SIGINT"));
        add("container.stopGrace", seconds(3, 10));
        add("container.logDriver", optional(sample(LogDriver.class)));
        add("container.logDriver.name", List.of("local", "json-file"));
        add("container.logDriver.options", map("max-size", "1m"));
        add("container.pull", List.of(ContainerSpec.PullPolicy.values()));
    }

    private static void addStorageFields() {
        add("container.mounts", list(sample(MountSpec.Volume.class)));
        add("container.mounts.{Bind,Volume,Tmpfs,NamedPipe}.target", List.of("/one", "/two"));
        addFlags("container.mounts.{Bind,Volume,Tmpfs,NamedPipe}.readOnly");
        add("container.mounts.{Bind,NamedPipe}.source", List.of("/one", "/two"));
        add("container.mounts.Bind.propagation", optional("rslave"));
        addFlags("container.mounts.{Bind.createSource,Volume.noCopy}");
        add("container.mounts.Volume.{name,subpath}", optional("a_other"));
        add("container.mounts.Volume.{labels,driver.options}", map("option", "one"));
        add("container.mounts.Volume.driver", optional(sample(MountSpec.Driver.class)));
        add("container.mounts.Volume.driver.name", List.of("local", "plugin"));
        add("container.mounts.Tmpfs.sizeBytes", List.of(0L, 4096L));
        add("container.mounts.Tmpfs.mode", optional(0700));
        add("container.mounts.Tmpfs.options", list("uid=33"));
        add("container.{secrets,configs}", list(sample(FileReference.class)));
        add("container.{secrets,configs}.{name,target}", List.of("one", "two"));
        add("container.{secrets,configs}.{uid,gid}", List.of("0", "1000"));
        add("container.{secrets,configs}.mode", List.of(0400, 0444));
    }

    private static void addHostFields() {
        add("container.privileges.{capabilitiesAdded,capabilitiesDropped}", list("CAP_CHOWN"));
        add("container.privileges.sysctls", map("net.core.somaxconn", "512"));
        add("container.privileges.ulimits", list(sample(Privileges.Ulimit.class)));
        add("container.privileges.ulimits.name", List.of("nofile", "nproc"));
        add("container.privileges.ulimits.{soft,hard}", List.of(1L, 2L));
        addFlags("container.privileges.{readOnlyRoot,privileged}");
        add("container.privileges.securityOptions", list("no-new-privileges"));
        add("container.privileges.oomScoreAdjustment", optional(100));
        add("container.privileges.isolation", optional("default"));
        add("container.access.devices", list(sample(NodeAccess.Device.class)));
        add("container.access.devices.{source,target}", List.of("/dev/one", "/dev/two"));
        add("container.access.devices.permissions", List.of("r", "rw"));
        add("container.access.deviceRules", list("c 1:3 r"));
        add("container.access.sharedMemoryBytes", List.of(0L, 4096L));
        add("container.access.namespaces.{process,ipc,user,cgroup,uts}", optional("host"));
        add("container.access.{cgroupParent,runtime}", optional("one"));
        add("container.access.deviceRequests", list(sample(DeviceRequest.class)));
        add("container.access.deviceRequests.driver", List.of("nvidia", "cdi"));
        add("container.access.deviceRequests.count", List.of(1, 2));
        add("container.access.deviceRequests.{ids,capabilities}", list("one"));
        add("container.access.deviceRequests.options", map("option", "one"));
        add("container.access.swappiness", optional(10L));
    }

    /** Expands braces as a shell does. */
    private static void add(String paths, List<?> values) {
        int open = paths.indexOf('{');
        if (open < 0) {
            VALUES.put(paths, values);
            return;
        }
        int close = paths.indexOf('}');
        for (String name : paths.substring(open + 1, close).split(",", -1)) {
            add(paths.substring(0, open) + name + paths.substring(close + 1), values);
        }
    }

    private static void addFlags(String paths) {
        add(paths, List.of(false, true));
    }

    private static List<?> seconds(int... values) {
        return Arrays.stream(values).mapToObj(Duration::ofSeconds).toList();
    }

    private static List<?> optional(Object value) {
        return List.of(Optional.empty(), Optional.of(value));
    }

    private static List<?> list(Object element) {
        return List.of(List.of(), List.of(element));
    }

    private static List<?> map(String key, Object value) {
        return List.of(EMPTY, Immutable.sorted(Map.of(key, value)));
    }
}
