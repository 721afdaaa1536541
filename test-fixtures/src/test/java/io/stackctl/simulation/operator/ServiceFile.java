package io.stackctl.simulation.operator;

import io.stackctl.fixtures.SpecBuilder;
import io.stackctl.simulation.engine.Agent;
import io.stackctl.simulation.engine.EveryMinute;
import io.stackctl.simulation.engine.Images;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.DataDirectory;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Mode;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.StandbyPolicy;
import io.stackctl.spec.SubmittedForm;
import io.stackctl.spec.archive.ArchiveEntry;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.spec.project.Colocation;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.project.SharedNamespaces;
import io.stackctl.wire.ArchiveCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One service of a generated compose file. Mutable only while the generator builds a file. */
public final class ServiceFile {
    public static final String REGISTRY = "registry.test";
    public static final String EXTERNAL_NETWORK = "shared";
    static final String EXTERNAL_SECRET = "token";
    static final String EXTERNAL_CONFIG = "settings";

    /** The volume that is a bound directory of the host. */
    public static final String DATA_DIRECTORY = "path.srv";

    /** The directory of a volume on which a nested volume is mounted. */
    static final String NESTED = "/sub";

    public enum Kind {
        REPLICATED,
        GLOBAL,
        JOB,
        SCHEDULED
    }

    public Kind kind = Kind.REPLICATED;
    /** The name decides how containers behave (see {@link Images}); the tag is unique in a script. */
    public String image = "";

    public int replicas = 1;
    /** 0 for none. */
    public int port;
    /** How the pre-deploy command behaves, in the terms of {@link Images}; empty for none. */
    public String preDeploy = "";

    public String dependsOn = "";
    public Condition condition = Condition.STARTED;
    /** Whether its stack is started and restarted as in Compose. */
    public boolean lifecycle;
    /** Whether its process exits by itself, and is not restarted. */
    public boolean oneShot;

    /** Whether it is replaced together with the service that it depends on. */
    public boolean restartsWith;

    public boolean noRestart;
    public boolean defaultDeadline;
    public boolean ownSecret;
    public boolean externals;
    /** Whether it also joins a second network, which its stack declares only while a service joins it. */
    public boolean backend;

    public boolean reserves;
    public boolean startFirst;
    public boolean rollsBack;

    /** Whether the file sets no failure action, so that the default of a deploy applies. */
    public boolean defaultAction;

    /** Its mounts, as {@code VOLUME} or {@code VOLUME:TARGET}. The volume named {@code cache} is disposable. */
    public SortedSet<String> volumes = new TreeSet<>();

    /** Whether it has an anonymous volume, which only a project keeps. */
    public boolean anonymous;

    /** The volumes that the file declares as external. */
    public SortedSet<String> external = new TreeSet<>();

    /** Its name in the previous file, if this file renames it. */
    public String formerName = "";

    public boolean readOnly;

    /** Whether its replicas share one copy of each volume, as with {@code --project}. */
    public boolean project;

    /** The only node that its constraints allow; empty for any. */
    public String node = "";

    /** The version of a project file that the service binds; 0 for none. */
    public int upload;

    /** The services with which it shares a node. */
    public SortedSet<String> peers = new TreeSet<>();

    /** The service whose PID namespace it joins; empty for none. */
    public String joins = "";

    /** The label with the standby policy of the volume named {@code data}; empty for none. */
    public String standby = "";

    public ServiceFile copy() {
        var copy = new ServiceFile();
        copy.kind = kind;
        copy.image = image;
        copy.replicas = replicas;
        copy.port = port;
        copy.preDeploy = preDeploy;
        copy.dependsOn = dependsOn;
        copy.condition = condition;
        copy.lifecycle = lifecycle;
        copy.restartsWith = restartsWith;
        copy.oneShot = oneShot;
        copy.noRestart = noRestart;
        copy.defaultDeadline = defaultDeadline;
        copy.ownSecret = ownSecret;
        copy.externals = externals;
        copy.backend = backend;
        copy.reserves = reserves;
        copy.startFirst = startFirst;
        copy.rollsBack = rollsBack;
        copy.defaultAction = defaultAction;
        copy.volumes = new TreeSet<>(volumes);
        copy.external = new TreeSet<>(external);
        copy.anonymous = anonymous;
        copy.readOnly = readOnly;
        copy.project = project;
        copy.node = node;
        copy.upload = upload;
        copy.peers = new TreeSet<>(peers);
        copy.joins = joins;
        copy.standby = standby;
        return copy;
    }

    ServiceSpec spec(String stack, String name) {
        var builder = SpecBuilder.service(stack + "_" + name)
                .ofStack(stack)
                .image(image)
                .mode(mode())
                .restart(new Restart(
                        oneShot || noRestart ? Restart.Condition.NONE : Restart.Condition.ANY,
                        Duration.ofSeconds(2),
                        Images.crashesLate(Images.name(image)) ? 3 : 1,
                        Duration.ZERO))
                .update(rollout(rollsBack ? Rollout.OnFailure.ROLLBACK : Rollout.OnFailure.PAUSE)
                        .withUnset(defaultAction, false))
                .rollback(rollout(Rollout.OnFailure.PAUSE))
                .timings(Duration.ZERO, defaultDeadline ? Defaults.PROGRESS_DEADLINE : Duration.ofSeconds(30))
                .on(stack + "_default");
        if (Images.stopsSlowly(Images.name(image))) {
            builder.stopGrace(Duration.ofHours(1));
        }
        if (externals) {
            builder.on(EXTERNAL_NETWORK).config(file(EXTERNAL_CONFIG));
        }
        if (backend) {
            builder.on(stack + "_backend");
        }
        if (port != 0) {
            builder.published(80, Optional.of(port));
        }
        if (reserves) {
            builder.reserving(OperatorScenario.NODE_MEMORY * 6 / 10);
        }
        if (!dependsOn.isEmpty()) {
            builder.after(dependsOn, condition);
        }
        if (!node.isEmpty()) {
            builder.constraint(new Constraint("node.hostname", Constraint.Operator.EQUAL, node));
        }
        var spec = builder.build();
        var secrets = new ArrayList<FileReference>();
        if (ownSecret) {
            secrets.add(file(stack + "_password"));
        }
        if (externals) {
            secrets.add(file(EXTERNAL_SECRET));
        }
        var configs = new ArrayList<>(spec.container().configs());
        if (upload != 0) {
            configs.add(file(archiveName(stack, name)));
        }
        var labeled =
                labeled(spec.withContainer(mounting(spec.container(), stack).withFiles(secrets, configs)), stack);
        if (!peers.isEmpty()) {
            labeled = Colocation.withPeers(labeled, peers);
        }
        return project
                ? AnonymousVolumes.withGeneration(labeled, AnonymousVolumes.FIRST_GENERATION, List.of())
                : labeled;
    }

    static String volume(String mount) {
        return mount.replaceFirst(":.*", "");
    }

    static String target(String mount) {
        return mount.contains(":")
                ? mount.substring(mount.indexOf(':') + 1)
                : mount.equals(DATA_DIRECTORY) ? "/srv" : "/" + mount;
    }

    static String archiveName(String stack, String service) {
        return stack + "_files." + service;
    }

    byte[] archive() {
        return ArchiveCodec.pack(manifest(), List.of(content()));
    }

    Manifest manifest() {
        return new Manifest(List.of(
                new ArchiveEntry.Regular(ArchiveEntry.ROOT, 0644, content().length, ArchiveCodec.digest(content()))));
    }

    private byte[] content() {
        return ("version " + upload).getBytes(StandardCharsets.UTF_8);
    }

    private ContainerSpec mounting(ContainerSpec container, String stack) {
        var mounts = new ArrayList<MountSpec>();
        var containerLabels = new TreeMap<>(container.labels());
        if (oneShot) {
            containerLabels.put(Agent.EXITS, "true");
        }
        if (!joins.isEmpty()) {
            containerLabels.put(SharedNamespaces.Kind.PID.label(), joins);
        }
        for (var mount : volumes) {
            var name = volume(mount);
            if (name.equals(DATA_DIRECTORY)) {
                containerLabels.put(Namespace.LABEL, stack);
                containerLabels.put(DataDirectory.LABEL + "srv", "/srv/" + stack);
                mounts.add(new MountSpec.Bind("/srv/" + stack, target(mount), readOnly, Optional.empty(), true));
                continue;
            }

            var labels = new TreeMap<String, String>();
            if (name.equals("cache") || project) {
                labels.put(
                        name.equals("cache") ? MountSpec.Volume.DISPOSABLE_LABEL : MountSpec.Volume.SHARED_LABEL,
                        "true");
            }
            if (!external.contains(name)) {
                labels.put(Namespace.LABEL, stack);
            }
            mounts.add(new MountSpec.Volume(
                    Optional.of(stack + "_" + name),
                    target(mount),
                    readOnly,
                    false,
                    Optional.empty(),
                    Immutable.sorted(labels),
                    Optional.empty()));
        }
        if (anonymous) {
            mounts.add(new MountSpec.Volume(
                    Optional.empty(),
                    "/anonymous",
                    false,
                    false,
                    Optional.empty(),
                    Immutable.emptyMap(),
                    Optional.empty()));
        }
        return container.withMounts(mounts).withLabels(containerLabels);
    }

    private ServiceSpec labeled(ServiceSpec spec, String stack) {
        var labels = new TreeMap<>(Map.of(Namespace.LABEL, stack));
        for (String mount : volumes) {
            if (!standby.isEmpty()
                    && volume(mount).replace("-{{.Task.Slot}}", "").equals("data")) {
                labels.put(StandbyPolicy.LABEL + target(mount), standby);
            }
        }
        if (restartsWith && !dependsOn.isEmpty()) {
            labels.put(ProjectLifecycle.RESTART_WITH_LABEL, dependsOn);
        }
        return new ServiceSpec(
                spec.name(),
                labels,
                spec.container(),
                spec.mode(),
                spec.resources(),
                spec.restart(),
                spec.update(),
                spec.rollback(),
                spec.placement(),
                spec.networks(),
                spec.ports(),
                spec.endpointMode(),
                spec.timings(),
                spec.dependencies(),
                0,
                preDeploy.isEmpty() ? List.of() : List.of(Images.COMMAND, preDeploy),
                Optional.of(new Schedule(EveryMinute.CRON, "UTC", Schedule.Overlap.SKIP, 1))
                        .filter(_ -> kind == Kind.SCHEDULED),
                SubmittedForm.NONE,
                List.of());
    }

    private Mode mode() {
        return switch (kind) {
            case REPLICATED -> new Mode.Replicated(replicas);
            case GLOBAL -> new Mode.Global();
            case JOB, SCHEDULED -> new Mode.ReplicatedJob(replicas, replicas);
        };
    }

    private Rollout rollout(Rollout.OnFailure onFailure) {
        var order = startFirst ? Rollout.Order.START_FIRST : Rollout.Order.STOP_FIRST;
        return new Rollout(1, Duration.ZERO, Duration.ofSeconds(2), 0, onFailure, order);
    }

    private static FileReference file(String name) {
        return new FileReference(name, Optional.empty(), name, "0", "0", 0444);
    }

    @Override
    public String toString() {
        return image
                + (kind == Kind.REPLICATED ? "" : " " + kind)
                + " x" + replicas
                + (port == 0 ? "" : " port=" + port)
                + (preDeploy.isEmpty() ? "" : " pre-deploy=" + preDeploy)
                + (dependsOn.isEmpty() ? "" : " depends_on=" + dependsOn + " condition=" + condition)
                + (lifecycle ? " lifecycle" : "") + (oneShot ? " one-shot" : "") + (noRestart ? " no-restart" : "")
                + (defaultDeadline ? " default-deadline" : "")
                + (ownSecret ? " secret" : "")
                + (externals ? " externals" : "")
                + (reserves ? " reserves" : "")
                + volumes.stream().map(" volume="::concat).collect(Collectors.joining())
                + external.stream().map(" external="::concat).collect(Collectors.joining())
                + (formerName.isEmpty() ? "" : " was=" + formerName)
                + (standby.isEmpty() ? "" : " standby=" + standby)
                + (anonymous ? " anonymous" : "")
                + (readOnly ? " read-only" : "") + (upload == 0 ? "" : " upload=" + upload)
                + (project ? " project" : "") + (node.isEmpty() ? "" : " node=" + node)
                + peers.stream().map(" with="::concat).collect(Collectors.joining())
                + (joins.isEmpty() ? "" : " joins=" + joins) + (startFirst ? " start-first" : "")
                + (rollsBack ? " failure_action=rollback" : "") + (defaultAction ? " default-action" : "");
    }
}
