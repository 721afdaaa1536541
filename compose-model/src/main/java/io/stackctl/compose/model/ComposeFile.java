package io.stackctl.compose.model;

import io.stackctl.yaml.Yaml;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The merged compose files of one command.
 *
 * @param tree the same content as normalized YAML, for display
 * @param name the stack name in the file; a name on the command line takes precedence
 */
public record ComposeFile(
        Yaml.Mapping tree,
        Optional<Located<String>> name,
        SortedMap<String, Service> services,
        SortedMap<String, Network> networks,
        SortedMap<String, Volume> volumes,
        SortedMap<String, FileObject> secrets,
        SortedMap<String, FileObject> configs) {
    public ComposeFile {
        services = copy(services);
        networks = copy(networks);
        volumes = copy(volumes);
        secrets = copy(secrets);
        configs = copy(configs);
    }

    private static <V> SortedMap<String, V> copy(SortedMap<String, V> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
