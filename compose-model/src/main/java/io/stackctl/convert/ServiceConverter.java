package io.stackctl.convert;

import io.stackctl.compose.BackupExtension;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.ConcurrentExtension;
import io.stackctl.compose.Cpus;
import io.stackctl.compose.GoDurations;
import io.stackctl.compose.PlatformName;
import io.stackctl.compose.StandbyExtension;
import io.stackctl.compose.model.Access;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Service;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.Constraint;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.EndpointMode;
import io.stackctl.spec.Lease;
import io.stackctl.spec.Mode;
import io.stackctl.spec.Placement;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.ServiceSpec.Dependencies;
import io.stackctl.spec.ServiceSpec.Dependencies.Condition;
import io.stackctl.spec.SubmittedForm;
import io.stackctl.spec.TaskTimings;
import io.stackctl.spec.backup.BackupPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Converts one service. */
final class ServiceConverter {
    private final StackScope scope;
    private final ComposeFile file;
    private final NetworkConverter networks;
    private final ContainerConverter containers;
    private final ComposeDialect dialect;
    private final Map<String, Map<String, String>> mountLabels;

    ServiceConverter(
            StackScope scope,
            ComposeFile file,
            NetworkConverter networks,
            ComposeDialect dialect,
            Diagnostics.Collector diagnostics) {
        this.dialect = dialect;
        this.scope = scope;
        this.file = file;
        this.mountLabels = BackupExtension.mountLabels(file);
        this.networks = networks;
        this.containers = new ContainerConverter(scope, file, dialect, diagnostics);
    }

    ServiceSpec convert(Service service) {
        Deploy deploy = service.deploy();
        var spec = new ServiceSpec(
                scope.name(service.name()),
                labels(service),
                containers.convert(service),
                mode(deploy),
                new Resources(limit(deploy.limits()), reservation(deploy.reservations())),
                RolloutConverter.restart(service, dialect),
                RolloutConverter.update(deploy, dialect),
                RolloutConverter.rollback(deploy, dialect),
                placement(deploy.placement(), service.access()),
                networks.attachments(service),
                ports(service),
                EnumKeywords.constant(List.of(EndpointMode.values()), deploy.endpointMode(), Defaults.ENDPOINT_MODE),
                timings(service.timings()),
                dependencies(service),
                0,
                service.preDeploy(),
                dialect == ComposeDialect.DOCKER_STACK
                        ? Optional.empty()
                        : service.schedule().flatMap(ServiceConverter::schedule),
                SubmittedForm.NONE,
                List.of());
        // The CLI decides later which of a project's bind mounts stay host directories.
        return dialect == ComposeDialect.STACKCTL ? HostDirectories.declare(spec) : spec;
    }

    /**
     * Converts {@code depends_on}. Empty for {@link ComposeDialect#DOCKER_STACK}, because {@code docker stack} starts all services at
     * once.
     */
    private Optional<Dependencies> dependencies(Service service) {
        if (dialect == ComposeDialect.DOCKER_STACK || service.dependsOn().isEmpty()) {
            return Optional.empty();
        }
        SortedMap<String, Condition> conditions = new TreeMap<>();
        service.dependsOn()
                .forEach(dependency -> conditions.put(dependency.service().value(), dependency.condition()));
        return Optional.of(new Dependencies(conditions));
    }

    /** With {@code network_mode}, no ports are published: on the host network the container binds them itself. */
    private List<PortSpec> ports(Service service) {
        boolean hasNetworkMode = dialect != ComposeDialect.DOCKER_STACK
                && service.access().networkMode().isPresent();
        return hasNetworkMode ? List.of() : PortConverter.convert(service.ports());
    }

    private SortedMap<String, String> labels(Service service) {
        SortedMap<String, String> labels = scope.labels(service.deploy().labels());
        service.image().ifPresent(image -> labels.putIfAbsent(StackScope.IMAGE_LABEL, image.value()));
        if (dialect != ComposeDialect.DOCKER_STACK) {
            addBackups(service, labels);
            labels.putAll(ConcurrentExtension.labels(file, service));
            labels.putAll(StandbyExtension.labels(file, service));
        }
        return labels;
    }

    private void addBackups(Service service, SortedMap<String, String> labels) {
        labels.putAll(mountLabels.getOrDefault(service.name(), Map.of()));
        BackupExtension.label(file, "services", service.name())
                .ifPresent(policy -> labels.put(BackupPolicy.DUMP_LABEL, policy));
        service.mounts().stream()
                .filter(mount -> mount.type().value().equals("volume"))
                .flatMap(mount -> mount.source().map(source -> file.volumes().get(source.value())).stream())
                .forEach(volume -> BackupExtension.label(file, "volumes", volume.key())
                        .ifPresent(policy -> labels.put(
                                BackupPolicy.VOLUME_LABEL + scope.name(volume.key(), volume.name()), policy)));
    }

    private static Mode mode(Deploy deploy) {
        int replicas = deploy.replicas()
                .map(Located::value)
                .map(RolloutConverter::toInt)
                .orElse(Defaults.REPLICAS);
        return switch (deploy.mode().map(Located::value).orElse("replicated")) {
            case "global" -> new Mode.Global();
            case "replicated-job" -> new Mode.ReplicatedJob(replicas, replicas);
            case "global-job" -> new Mode.GlobalJob();
            default -> new Mode.Replicated(replicas);
        };
    }

    private static Resources.Limit limit(Optional<Deploy.Resources> declared) {
        return declared.map(resources -> new Resources.Limit(
                        cpus(resources), memory(resources), resources.pids().orElse(0L)))
                .orElse(Resources.NONE.limit());
    }

    private static Resources.Reservation reservation(Optional<Deploy.Resources> declared) {
        return declared.map(resources -> {
                    SortedMap<String, Long> generic = new TreeMap<>();
                    resources
                            .generic()
                            .forEach(resource -> generic.merge(resource.kind(), resource.value(), Long::sum));
                    return new Resources.Reservation(cpus(resources), memory(resources), generic);
                })
                .orElse(Resources.NONE.reservation());
    }

    private static long cpus(Deploy.Resources resources) {
        return resources.cpus().map(cpus -> Cpus.nanos(cpus.value())).orElse(0L);
    }

    private static long memory(Deploy.Resources resources) {
        return resources.memory().map(Located::value).orElse(0L);
    }

    private static Placement placement(Deploy.Placement placement, Access access) {
        List<Constraint> constraints = placement.constraints().stream()
                .map(text -> constraint(text.value()))
                .toList();
        return new Placement(
                constraints,
                placement.spread().stream().map(Located::value).toList(),
                placement.maxReplicasPerNode().map(RolloutConverter::toInt).orElse(0),
                access.platform().stream()
                        .flatMap(text -> PlatformName.parse(text.value()).stream())
                        .toList(),
                List.of());
    }

    /** An invalid constraint, which only {@link ComposeDialect#DOCKER_STACK} allows, becomes a constraint that no node satisfies. */
    private static Constraint constraint(String text) {
        return switch (Constraint.parse(text)) {
            case Constraint.Parsed.Valid(var constraint) -> constraint;
            case Constraint.Parsed.Invalid _ -> new Constraint(text, Constraint.Operator.EQUAL, "");
        };
    }

    private static TaskTimings timings(Service.Timings timings) {
        return new TaskTimings(
                duration(timings.drain(), Defaults.DRAIN),
                duration(timings.progressDeadline(), Defaults.PROGRESS_DEADLINE),
                lease(timings.lease()));
    }

    /** Converts the schedule without validating it, because the loader has already rejected invalid schedules. */
    private static Optional<Schedule> schedule(io.stackctl.compose.model.Schedule declared) {
        return Optional.of(new Schedule(
                declared.cron().value().strip(),
                declared.timezone().map(Located::value).orElse(Schedule.DEFAULT_ZONE),
                EnumKeywords.constant(List.of(Schedule.Overlap.values()), declared.overlap(), Schedule.Overlap.SKIP),
                declared.keep().map(keep -> Integer.parseInt(keep.value())).orElse(Schedule.DEFAULT_KEEP)));
    }

    /** A lease that is too short has already been rejected, except under {@link ComposeDialect#DOCKER_STACK}, where it is ignored. */
    private static Optional<Lease> lease(Optional<Located<String>> declared) {
        return declared.map(Located::value)
                .flatMap(GoDurations::parse)
                .filter(time -> time.compareTo(Lease.LEAST) >= 0)
                .map(Lease::new);
    }

    private static Duration duration(Optional<Located<String>> declared, Duration fallback) {
        return declared.map(Located::value).flatMap(GoDurations::parse).orElse(fallback);
    }
}
