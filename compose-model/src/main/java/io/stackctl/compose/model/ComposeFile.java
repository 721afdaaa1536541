package io.stackctl.compose.model;

import io.stackctl.yaml.Yaml;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The merged compose files of one command.
 *
 * @param tree the same content as normalized YAML, for display
 * @param name the stack name in the file; a name on the command line takes precedence
 * @param accepted the tokens of the hazards that {@code x-accept} lists
 */
public record ComposeFile(
        Yaml.Mapping tree,
        Optional<Located<String>> name,
        SortedMap<String, Service> services,
        SortedMap<String, Network> networks,
        SortedMap<String, Volume> volumes,
        SortedMap<String, FileObject> secrets,
        SortedMap<String, FileObject> configs,
        List<String> accepted) {
    public ComposeFile {
        services = copy(services);
        networks = copy(networks);
        volumes = copy(volumes);
        secrets = copy(secrets);
        configs = copy(configs);
        accepted = List.copyOf(accepted);
    }

    /** Returns the secrets to store in the cluster, which excludes those that are used only to build images. */
    public SortedMap<String, FileObject> deployedSecrets() {
        SortedMap<String, FileObject> deployed = new TreeMap<>(secrets);
        services.values().stream()
                .flatMap(service -> service.build().stream())
                .flatMap(build -> build.secrets().stream())
                .forEach(use -> deployed.remove(use.source().value()));
        services.values().stream()
                .flatMap(service -> service.secrets().stream())
                .map(use -> use.source().value())
                .forEach(
                        name -> Optional.ofNullable(secrets.get(name)).ifPresent(secret -> deployed.put(name, secret)));
        return deployed;
    }

    private static <V> SortedMap<String, V> copy(SortedMap<String, V> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
