package io.stackctl.plan;

import io.stackctl.spec.Constraint;
import io.stackctl.spec.Mode;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.Placement;
import io.stackctl.spec.Platform;
import io.stackctl.spec.PortSpec;
import io.stackctl.spec.Resources;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.Schedule;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.project.ProjectLabels;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The fields of a service under the names that compose files give them. */
final class ServiceFields {
    private static final String UNSET = "(unset)";

    private ServiceFields() {}

    static Fields of(ServiceSpec spec) {
        var fields = new Fields();
        ContainerFields.add(fields, spec.container());
        fields.addInPlace(
                        "deploy.labels", ProjectLabels.withoutClientLabels(spec).labels())
                .addInPlace("deploy.endpoint_mode", lower(spec.endpointMode()))
                .addInPlace("x-drain", Fields.duration(spec.timings().drain()))
                .addInPlace(
                        "x-progress-deadline", Fields.duration(spec.timings().progressDeadline()))
                .addReplacingTasks("x-lease", spec.timings().lease().map(lease -> Fields.duration(lease.time())))
                .addInPlace("x-pre-deploy", Fields.list(spec.preDeploy()))
                .addInPlace("repairs", Fields.list(spec.repairs()))
                .addReplacingTasks("force update", Fields.count(spec.forceUpdate()));
        spec.schedule().ifPresent(schedule -> schedule(fields, schedule));
        mode(fields, spec.mode());
        resources(fields, spec.resources());
        restart(fields, spec.restart());
        rollout(fields, "deploy.update_config", spec.update());
        rollout(fields, "deploy.rollback_config", spec.rollback());
        placement(fields, spec.placement());
        spec.networks()
                .forEach(network -> fields.addReplacingTasks("networks " + network.network(), attachment(network)));
        spec.ports().forEach(port -> port(fields, port));
        spec.dependencies()
                .ifPresent(dependencies -> dependencies
                        .on()
                        .forEach((service, condition) -> fields.addInPlace("depends_on " + service, lower(condition))));
        return fields;
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static void mode(Fields fields, Mode mode) {
        fields.addInPlace("deploy.mode", ModeText.of(mode));
        switch (mode) {
            case Mode.Replicated(int replicas) -> fields.addInPlace("deploy.replicas", Integer.toString(replicas));
            case Mode.ReplicatedJob(int concurrent, int completions) ->
                fields.addInPlace("deploy.replicas", Integer.toString(completions))
                        .addInPlace("deploy.max_concurrent", Integer.toString(concurrent));
            case Mode.Global _, Mode.GlobalJob _ -> {}
        }
    }

    private static void schedule(Fields fields, Schedule schedule) {
        fields.addInPlace("x-schedule.cron", schedule.cron())
                .addInPlace("x-schedule.timezone", schedule.zone())
                .addInPlace("x-schedule.overlap", lower(schedule.overlap()))
                .addInPlace("x-schedule.keep", Integer.toString(schedule.keep()));
    }

    private static void resources(Fields fields, Resources resources) {
        var limit = resources.limit();
        var reservation = resources.reservation();
        fields.addReplacingTasks("deploy.resources.limits.cpus", Fields.cpus(limit.nanoCpus()))
                .addReplacingTasks("deploy.resources.limits.memory", Fields.bytes(limit.memoryBytes()))
                .addReplacingTasks("deploy.resources.limits.pids", Fields.count(limit.pids()))
                .addReplacingTasks("deploy.resources.reservations.cpus", Fields.cpus(reservation.nanoCpus()))
                .addReplacingTasks("deploy.resources.reservations.memory", Fields.bytes(reservation.memoryBytes()));
        reservation
                .generic()
                .forEach((kind, count) -> fields.addReplacingTasks(
                        "deploy.resources.reservations.generic_resources " + kind, Long.toString(count)));
    }

    private static void restart(Fields fields, Restart restart) {
        fields.addInPlace(
                        "deploy.restart_policy.condition",
                        lower(restart.condition()).replace('_', '-'))
                .addInPlace("deploy.restart_policy.delay", Fields.duration(restart.delay()))
                .addInPlace("deploy.restart_policy.max_attempts", Fields.count(restart.maxAttempts()))
                .addInPlace("deploy.restart_policy.window", Fields.duration(restart.window()));
    }

    private static void rollout(Fields fields, String path, Rollout rollout) {
        fields.addInPlace(path + ".parallelism", Integer.toString(rollout.parallelism()))
                .addInPlace(path + ".delay", Fields.duration(rollout.delay()))
                .addInPlace(path + ".monitor", Fields.duration(rollout.monitor()))
                .addInPlace(path + ".max_failure_ratio", Double.toString(rollout.maxFailureRatio()))
                .addInPlace(path + ".failure_action", rollout.onFailureUnset() ? UNSET : lower(rollout.onFailure()))
                .addInPlace(
                        path + ".order",
                        rollout.orderUnset() ? UNSET : lower(rollout.order()).replace('_', '-'));
    }

    private static void placement(Fields fields, Placement placement) {
        fields.addInPlace(
                        "deploy.placement.constraints",
                        placement.constraints().stream()
                                .map(Constraint::toString)
                                .collect(Collectors.joining(", ")))
                .addInPlace(
                        "deploy.placement.preferences",
                        placement.preferences().stream()
                                .map(label -> "spread=" + label)
                                .collect(Collectors.joining(", ")))
                .addInPlace("deploy.placement.max_replicas_per_node", Fields.count(placement.maxReplicasPerNode()))
                .addInPlace("platforms", platforms(placement.platforms()))
                .addInPlace("platforms of the image", platforms(placement.imagePlatforms()));
    }

    private static String platforms(List<Platform> platforms) {
        return platforms.stream()
                .map(platform -> platform.os() + "/" + platform.architecture())
                .collect(Collectors.joining(", "));
    }

    private static String attachment(NetworkAttachment network) {
        var options = network.driverOptions().isEmpty() ? "" : " options " + network.driverOptions();
        return "aliases " + Fields.list(network.aliases())
                + network.address().map(address -> " address " + address).orElse("") + options;
    }

    private static void port(Fields fields, PortSpec port) {
        var published = port.published().map(number -> Integer.toString(number)).orElse("chosen by the cluster");
        var text = port.hostAddress().map(address -> address + ":").orElse("")
                + published
                + port.parkTimeout()
                        .map(time -> ", x-park " + Fields.duration(time))
                        .orElse("")
                + (port.proxyProtocol() ? ", x-publish proxy_protocol v2" : "");
        switch (port.mode()) {
            case INGRESS ->
                fields.addInPlace(
                        "ports " + port.target() + "/" + port.protocol().text(), text);
            case HOST ->
                fields.addReplacingTasks(
                        "ports " + port.target() + "/" + port.protocol().text() + " host", text);
        }
    }
}
