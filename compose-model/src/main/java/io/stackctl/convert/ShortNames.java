package io.stackctl.convert;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.StackSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.node.ObjectNode;

/** Derives compose file keys from cluster names by removing the stack prefix. Keys are unique within a section. */
final class ShortNames {
    private final String stack;
    private final Map<String, Map<String, String>> keysBySection = new HashMap<>();

    ShortNames(StackSpec spec) {
        stack = spec.name();
        var services = new TreeSet<String>();
        var volumes = new TreeSet<String>();
        var networks = new TreeSet<>(spec.externalNetworks());
        var secrets = new TreeSet<>(spec.externalSecrets());
        var configs = new TreeSet<>(spec.externalConfigs());
        spec.networks().forEach(network -> networks.add(network.name()));
        spec.secrets().forEach(secret -> secrets.add(secret.name()));
        spec.configs().forEach(config -> configs.add(config.name()));
        for (var service : spec.services()) {
            services.add(service.name());
            service.networks().forEach(attachment -> networks.add(attachment.network()));
            service.container().secrets().forEach(secret -> secrets.add(secret.name()));
            service.container().configs().forEach(config -> configs.add(config.name()));
            for (var mount : service.container().mounts()) {
                if (mount instanceof MountSpec.Volume volume) {
                    volume.name().ifPresent(volumes::add);
                }
            }
        }
        assignKeys("services", services);
        assignKeys("volumes", volumes);
        assignKeys("networks", networks);
        assignKeys("secrets", secrets);
        assignKeys("configs", configs);
    }

    /**
     * If several names shorten to the same key, the name {@code STACK_key} keeps the key, and the others get a numeric
     * suffix.
     */
    private void assignKeys(String section, Set<String> names) {
        var namesByKey = new HashMap<String, String>();
        names.forEach(
                name -> namesByKey.merge(shorten(name), name, (first, next) -> followsFromKey(next) ? next : first));
        var keys = new HashMap<String, String>();
        for (var name : names) {
            var key = shorten(name);
            for (int number = 2; !namesByKey.computeIfAbsent(key, _ -> name).equals(name); number++) {
                key = shorten(name) + "_" + number;
            }
            keys.put(name, key);
        }
        keysBySection.put(section, keys);
    }

    String stack() {
        return stack;
    }

    /** Returns the key for a name in a top-level section, such as {@code volumes}. */
    String keyFor(String section, String name) {
        return Objects.requireNonNull(
                keysBySection.getOrDefault(section, Map.of()).get(name), name);
    }

    /** Writes {@code name} if the key alone would produce a different cluster name. */
    void putName(ObjectNode body, String name) {
        if (!followsFromKey(name)) {
            body.put("name", name);
        }
    }

    private boolean followsFromKey(String name) {
        return (stack + "_" + shorten(name)).equals(name);
    }

    /** Also replaces characters that keys cannot contain, such as template syntax. */
    private String shorten(String name) {
        var prefix = stack + "_";
        boolean prefixed = name.startsWith(prefix) && name.length() > prefix.length();
        return (prefixed ? name.substring(prefix.length()) : name).replaceAll("[^a-zA-Z0-9._-]+", "_");
    }
}
