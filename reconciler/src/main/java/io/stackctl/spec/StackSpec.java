package io.stackctl.spec;

import io.stackctl.spec.copy.StackSpecCopy;
import java.util.List;

/**
 * A whole stack as its compose files describe it, ready to be planned. Lists are sorted by name.
 *
 * @param externalNetworks the names of networks that must already exist; likewise for secrets and configs
 */
public record StackSpec(
        String name,
        List<ServiceSpec> services,
        List<NetworkSpec> networks,
        List<SecretSpec> secrets,
        List<ConfigSpec> configs,
        List<String> externalNetworks,
        List<String> externalSecrets,
        List<String> externalConfigs) {
    public StackSpec {
        services = List.copyOf(services);
        networks = List.copyOf(networks);
        secrets = List.copyOf(secrets);
        configs = List.copyOf(configs);
        externalNetworks = List.copyOf(externalNetworks);
        externalSecrets = List.copyOf(externalSecrets);
        externalConfigs = List.copyOf(externalConfigs);
    }

    public StackSpec withServices(List<ServiceSpec> other) {
        return StackSpecCopy.of(this).services(other).build();
    }

    /** Returns a copy with different stack-owned secrets and configs. */
    public StackSpec withContents(List<SecretSpec> otherSecrets, List<ConfigSpec> otherConfigs) {
        return StackSpecCopy.of(this)
                .secrets(otherSecrets)
                .configs(otherConfigs)
                .build();
    }
}
