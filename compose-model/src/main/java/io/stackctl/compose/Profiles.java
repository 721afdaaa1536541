package io.stackctl.compose;

import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Removes services whose profiles are not active. A service without profiles is always kept. */
final class Profiles {
    /** The variable that lists the active profiles, separated by commas. */
    private static final String VARIABLE = "COMPOSE_PROFILES";

    private static final String ALL = "*";

    private Profiles() {}

    static Yaml.Mapping select(Yaml.Mapping file, Environment environment) {
        Set<String> active = new HashSet<>();
        for (String name : environment.get(VARIABLE).orElse("").split(",", -1)) {
            active.add(name.strip());
        }
        List<Yaml.Entry> kept = new ArrayList<>();
        for (Yaml.Entry service : ValueReader.of(file).section("services").entries()) {
            List<String> profiles = of(service);
            if (profiles.isEmpty() || active.contains(ALL) || profiles.stream().anyMatch(active::contains)) {
                kept.add(service);
            }
        }
        return file.get("services")
                .map(services -> file.with("services", Yaml.Mapping.of(kept, services.span())))
                .orElse(file);
    }

    /** Dots in a service's name become hyphens, as in a project's stack. */
    static SortedMap<String, List<String>> byService(Yaml.Mapping file) {
        SortedMap<String, List<String>> profiles = new TreeMap<>();
        for (Yaml.Entry service : ValueReader.of(file).section("services").entries()) {
            profiles.put(service.key().name().replace('.', '-'), of(service));
        }
        return profiles;
    }

    private static List<String> of(Yaml.Entry service) {
        return ValueReader.asMapping(service.value())
                .map(mapping -> ValueReader.of(mapping).texts("profiles"))
                .orElse(List.of());
    }
}
