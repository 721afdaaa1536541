package io.stackctl.compose.model;

import io.stackctl.spec.DeviceRequest;
import io.stackctl.spec.Hooks;
import io.stackctl.yaml.Span;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * One service.
 *
 * @param span the position of the service's key
 * @param labels container labels; service labels are in {@code deploy}
 * @param tmpfs entries of the form {@code path} or {@code path:options}
 * @param preDeploy the arguments of {@code x-pre-deploy}
 * @param restart the legacy restart policy, used when {@code deploy.restart_policy} is absent
 */
public record Service(
        String name,
        Span span,
        Optional<Located<String>> image,
        Command command,
        Names names,
        List<Mount> mounts,
        List<Located<String>> tmpfs,
        List<FileUse> secrets,
        List<FileUse> configs,
        List<Attachment> networks,
        List<Port> ports,
        Security security,
        Access access,
        Optional<Healthcheck> healthcheck,
        Optional<Logging> logging,
        SortedMap<String, String> labels,
        Deploy deploy,
        Optional<Located<String>> restart,
        List<Dependency> dependsOn,
        Timings timings,
        List<String> preDeploy,
        Optional<Schedule> schedule,
        Optional<Build> build,
        Hooks hooks,
        List<DeviceRequest> deviceRequests) {

    /**
     * Durations from the service's stackctl extension fields.
     *
     * @param drain the value of {@code x-drain}
     * @param progressDeadline the value of {@code x-progress-deadline}
     * @param lease the value of {@code x-lease}
     */
    public record Timings(
            Optional<Located<String>> drain,
            Optional<Located<String>> progressDeadline,
            Optional<Located<String>> lease) {}

    public Service {
        mounts = List.copyOf(mounts);
        tmpfs = List.copyOf(tmpfs);
        secrets = List.copyOf(secrets);
        configs = List.copyOf(configs);
        networks = List.copyOf(networks);
        ports = List.copyOf(ports);
        dependsOn = List.copyOf(dependsOn);
        preDeploy = List.copyOf(preDeploy);
        deviceRequests = List.copyOf(deviceRequests);
    }
}
