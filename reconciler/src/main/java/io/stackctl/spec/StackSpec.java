package io.stackctl.spec;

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
        return new StackSpec(
                name, other, networks, secrets, configs, externalNetworks, externalSecrets, externalConfigs);
    }

    /** Returns a copy with different stack-owned secrets and configs. */
    public StackSpec withContents(List<SecretSpec> otherSecrets, List<ConfigSpec> otherConfigs) {
        return new StackSpec(
                name,
                services,
                networks,
                otherSecrets,
                otherConfigs,
                externalNetworks,
                externalSecrets,
                externalConfigs);
    }
}
