package io.stackctl.simulation.operator;

import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.spec.standby.StandbyLeases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A generated compose file.
 *
 * @param services by their names within the stack
 * @param password the content of the stack's secret
 * @param internal an option of the stack's network that cannot change while the network is in use
 */
public record StackFile(String stack, SortedMap<String, ServiceFile> services, int password, boolean internal) {
    public StackSpec spec() {
        var specs = new ArrayList<ServiceSpec>();
        services.forEach((name, service) -> specs.add(service.spec(stack, name)));
        boolean externals = services.values().stream().anyMatch(service -> service.externals);
        var spec = new StackSpec(
                stack,
                specs,
                services.values().stream().anyMatch(service -> service.backend)
                        ? List.of(network(), network("backend"))
                        : List.of(network()),
                hasSecret()
                        ? List.of(new SecretSpec(secret(), labels(), Optional.empty(), Optional.empty()))
                        : List.of(),
                uploads().keySet().stream()
                        .map(name ->
                                new ConfigSpec(name, labels(), Optional.empty(), Optional.of(ArchiveConfigs.DRIVER)))
                        .toList(),
                externals ? List.of(ServiceFile.EXTERNAL_NETWORK) : List.of(),
                externals ? List.of(ServiceFile.EXTERNAL_SECRET) : List.of(),
                externals ? List.of(ServiceFile.EXTERNAL_CONFIG) : List.of());
        return StandbyLeases.apply(hasLifecycle() ? ProjectLifecycle.withLifecycleLabel(spec) : spec);
    }

    boolean hasLifecycle() {
        return services.values().stream().anyMatch(service -> service.lifecycle);
    }

    /** The archives of the services that bind a project file, by config name. */
    SortedMap<String, byte[]> uploads() {
        var uploads = new TreeMap<String, byte[]>();
        services.forEach((name, service) -> {
            if (service.upload != 0) {
                uploads.put(ServiceFile.archiveName(stack, name), service.archive());
            }
        });
        return uploads;
    }

    NetworkSpec network() {
        return network("default");
    }

    private NetworkSpec network(String name) {
        return new NetworkSpec(
                stack + "_" + name, "overlay", Immutable.emptyMap(), internal, false, labels(), List.of());
    }

    boolean hasSecret() {
        return services.values().stream().anyMatch(service -> service.ownSecret);
    }

    String secret() {
        return stack + "_password";
    }

    SortedMap<String, String> labels() {
        return Immutable.sorted(Map.of(Namespace.LABEL, stack));
    }

    /** The same services by their names in the cluster. */
    public SortedMap<String, ServiceFile> byFullName() {
        var all = new TreeMap<String, ServiceFile>();
        services.forEach((name, service) -> all.put(stack + "_" + name, service));
        return all;
    }

    @Override
    public String toString() {
        return stack + " " + services + (hasSecret() ? " password=" + password : "") + (internal ? " internal" : "");
    }
}
