package io.stackctl.convert;

import io.stackctl.option.ContainerOption;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Lists the settings of a stack that {@link EngineRequests} omits because Docker's requests have no field for them. */
public final class RequestOmissions {
    private RequestOmissions() {}

    /** Returns one line for each affected service. */
    public static List<String> of(StackSpec stack) {
        List<String> lines = new ArrayList<>();
        for (ServiceSpec spec : stack.services()) {
            List<String> keys = keys(spec);
            if (!keys.isEmpty()) {
                lines.add("the request for " + spec.name() + " omits " + String.join(", ", keys)
                        + "; stackctl deploy applies them");
            }
            if (spec.ports().stream().anyMatch(port -> port.hostAddress().isPresent())) {
                lines.add(
                        "the request for " + spec.name()
                                + " has a port with HostIP, which only stackctl supports; Docker publishes it on every address");
            }
        }
        return lines;
    }

    private static List<String> keys(ServiceSpec spec) {
        var container = spec.container();
        var access = container.access();
        Map<String, Boolean> used = new TreeMap<>();
        for (var option : ContainerOption.all()) {
            used.put(
                    option.key(),
                    !option.inServiceSpec() && option.value(container).isPresent());
        }
        used.put("depends_on", spec.dependencies().isPresent());
        used.put("device_cgroup_rules", !access.deviceRules().isEmpty());
        used.put("devices", !access.devices().isEmpty());
        used.put("domainname", container.dns().domain().isPresent());
        used.put(
                "ipv4_address",
                spec.networks().stream().anyMatch(network -> network.address().isPresent()));
        used.put("post_start", !container.command().hooks().postStart().isEmpty());
        used.put("pre_start", !container.command().hooks().preStart().isEmpty());
        used.put("pre_stop", !container.command().hooks().preStop().isEmpty());
        used.put("resources.reservations.devices", !access.deviceRequests().isEmpty());
        used.put("privileged", container.privileges().privileged());
        used.put("pull_policy", container.pull() != ContainerSpec.PullPolicy.MISSING);
        used.put("security_opt", !container.privileges().securityOptions().isEmpty());
        used.put("shm_size", access.sharedMemoryBytes() != 0);
        used.put("x-drain", !spec.timings().drain().equals(Defaults.DRAIN));
        used.put("x-lease", spec.timings().lease().isPresent());
        used.put(
                "x-park",
                spec.ports().stream().anyMatch(port -> port.parkTimeout().isPresent()));
        used.put("x-pre-deploy", !spec.preDeploy().isEmpty());
        used.put("x-progress-deadline", !spec.timings().progressDeadline().equals(Defaults.PROGRESS_DEADLINE));
        used.put("x-publish", spec.ports().stream().anyMatch(port -> port.proxyProtocol()));
        used.put("x-schedule", spec.schedule().isPresent());
        return used.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .toList();
    }
}
