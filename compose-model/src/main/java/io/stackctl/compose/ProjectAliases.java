package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns {@code container_name} and {@code links}, under which docker compose also makes a service reachable, into
 * network aliases. Also replaces dots in service names, and keeps the original name as an alias.
 */
final class ProjectAliases {
    private final Yaml.Mapping services;
    private final Context context;

    /** The new aliases, by service and then by network. */
    private final Map<String, Map<String, List<Located<String>>>> aliases = new HashMap<>();

    /** The target service of each link alias, by network and alias. */
    private final Map<List<String>, String> linkTargets = new HashMap<>();

    private final Map<String, Integer> nameCounts = new HashMap<>();

    private ProjectAliases(Yaml.Mapping services, Context context) {
        this.services = services;
        this.context = context;
    }

    static Yaml.Mapping apply(Yaml.Mapping file, Context context) {
        ProjectAliases translator = new ProjectAliases(Trees.child(file, "services"), context);
        translator.services.entries().values().forEach(service -> translator.collect(service.key()));
        Yaml.Mapping result = Trees.mapServices(file, (name, service) -> translator.rewrite(name.name(), service));
        return result.with("services", translator.renameServices(Trees.child(result, "services")));
    }

    private void collect(Yaml.Key key) {
        String name = key.name();
        ValueReader service = ValueReader.of(Trees.child(services, name));
        for (String network : networks(name)) {
            service.located("container_name").ifPresent(alias -> add(name, network, alias));
            if (!nameInCluster(name).equals(name)) {
                add(name, network, new Located<>(name, key.span()));
            }
        }
        service.locatedTexts("links").forEach(link -> link(name, link));
    }

    private void link(String from, Located<String> link) {
        String[] parts = link.value().split(":", 2);
        String target = parts[0];
        String alias = parts[parts.length - 1];
        if (services.get(target).isEmpty()) {
            context.reject(
                    link.span(),
                    Code.UNDEFINED_REFERENCE,
                    "service `" + from + "` links to `" + target + "`, which the file does not define",
                    "remove the link, or activate the profile of that service");
            return;
        }
        for (String network : networks(from)) {
            if (alias.equals(target) || !networks(target).contains(network)) {
                continue;
            }
            // A link is private to one container, but an alias is seen by the whole network, so the alias must not
            // already refer to another service there.
            String owner = networks(alias).contains(network)
                    ? alias
                    : linkTargets.computeIfAbsent(List.of(network, alias), _ -> target);
            if (owner.equals(target)) {
                add(target, network, new Located<>(alias, link.span()));
            } else {
                context.reject(
                        link.span(),
                        Code.CONFLICTING_KEYS,
                        "`" + alias + "` is already an alias of service `" + owner + "` on network `" + network + "`",
                        "use a different alias, or put the services on separate networks");
            }
        }
    }

    private void add(String service, String network, Located<String> alias) {
        if (!alias.value().equals(nameInCluster(service))) {
            aliases.computeIfAbsent(service, _ -> new LinkedHashMap<>())
                    .computeIfAbsent(network, _ -> new ArrayList<>())
                    .add(alias);
        }
    }

    /**
     * Returns the service's networks; empty for a service with {@code network_mode}, and for a name that is not a
     * service.
     */
    private Set<String> networks(String name) {
        Yaml.Mapping service = Trees.child(services, name);
        if (services.get(name).isEmpty() || service.get("network_mode").isPresent()) {
            return Set.of();
        }
        Set<String> networks = Trees.child(service, "networks").entries().keySet();
        return networks.isEmpty() ? Set.of(Defaults.NETWORK) : networks;
    }

    private Yaml.Mapping rewrite(String name, Yaml.Mapping service) {
        Yaml.Mapping result = service.without("container_name").without("links");
        Optional<Yaml> containerName = service.get("container_name");
        if (containerName.isPresent()) {
            result = Trees.put(result, List.of("deploy", "labels", ProjectLabels.CONTAINER_NAME), containerName.get());
        }
        for (Located<String> link : ValueReader.of(service).locatedTexts("links")) {
            String target = link.value().split(":", 2)[0];
            if (services.get(target).isPresent()) {
                result = DependencyNormalizer.withStartedDependency(result, target, link.span());
            }
        }
        for (var network : aliases.getOrDefault(name, Map.of()).entrySet()) {
            Map<String, Yaml> all = new LinkedHashMap<>();
            ValueReader.of(result)
                    .section("networks")
                    .section(network.getKey())
                    .items("aliases")
                    .forEach(alias -> all.put(Normalizers.textOrEmpty(alias), alias));
            network.getValue()
                    .forEach(alias -> all.putIfAbsent(alias.value(), Yaml.Scalar.text(alias.value(), alias.span())));
            result = Trees.put(
                    result,
                    List.of("networks", network.getKey(), "aliases"),
                    new Yaml.Sequence(List.copyOf(all.values()), service.span()));
        }
        return result;
    }

    /** Replaces the dots in service names and in {@code depends_on}, because the cluster does not accept them. */
    private Yaml.Mapping renameServices(Yaml.Mapping all) {
        if (all.entries().keySet().stream().allMatch(name -> nameInCluster(name).equals(name))) {
            return all;
        }
        return withClusterNames(Trees.mapValues(all, entry -> {
            Yaml.Mapping service = (Yaml.Mapping) entry.value();
            return service.get("depends_on")
                    .map(dependencies -> service.with("depends_on", withClusterNames((Yaml.Mapping)
                            DependencyNormalizer.toLongSyntax(dependencies))))
                    .orElse(service);
        }));
    }

    private Yaml.Mapping withClusterNames(Yaml.Mapping byService) {
        return Yaml.Mapping.of(
                byService.entries().values().stream()
                        .map(entry -> new Yaml.Entry(
                                new Yaml.Key(
                                        nameInCluster(entry.key().name()),
                                        entry.key().span()),
                                entry.value()))
                        .toList(),
                byService.span());
    }

    /**
     * A service name cannot contain a dot. Dots become dashes, unless that would collide with another service's name;
     * then the name is left unchanged and is rejected later.
     */
    private String nameInCluster(String name) {
        if (name.indexOf('.') < 0) {
            return name;
        }
        String withDashes = name.replace('.', '-');
        return nameCounts().getOrDefault(withDashes, 0) > 1 ? name : withDashes;
    }

    /** The number of services that have each name once dots are replaced. */
    private Map<String, Integer> nameCounts() {
        if (nameCounts.isEmpty()) {
            services.entries().keySet().forEach(name -> nameCounts.merge(name.replace('.', '-'), 1, Integer::sum));
        }
        return nameCounts;
    }
}
