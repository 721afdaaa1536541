package io.stackctl.convert;

import io.stackctl.spec.ContentVersion;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.NetworkAttachment;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.yaml.YamlOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLMapper;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;

/**
 * Exports a stack as a compose file; the inverse of {@link StackConverter}. Secrets and configs become external because
 * their contents are in the cluster, while networks remain part of the stack. Settings that a file cannot express
 * produce warnings.
 */
public final class StackExport {
    /** The latest version that Docker supports. Any exported key that this version lacks produces a warning. */
    private static final String VERSION = "3.13";

    /** The YAML text and the warnings, one line each. */
    public record Exported(String file, List<String> warnings) {
        public Exported {
            warnings = List.copyOf(warnings);
        }
    }

    private final StackSpec stack;
    private final StackScope scope;
    private final ShortNames names;
    private final VolumeExport volumes;
    private final List<String> warnings = new ArrayList<>();
    private final ObjectNode root = JsonNodeFactory.instance.objectNode();

    private StackExport(StackSpec stack) {
        this.stack = stack;
        this.scope = new StackScope(stack.name());
        this.names = new ShortNames(stack);
        this.volumes = new VolumeExport(stack);
    }

    /** Exports a stack, including the content versions of its secrets and configs. */
    public static Exported of(StackSpec stack) {
        return new StackExport(stack).export();
    }

    private Exported export() {
        root.put("version", VERSION);
        var services = root.putObject("services");
        var awaited = stack.services().stream()
                .flatMap(service -> service.dependencies().stream())
                .flatMap(dependencies -> dependencies.on().entrySet().stream())
                .filter(dependency -> dependency.getValue() == ServiceSpec.Dependencies.Condition.COMPLETED)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        for (var service : stack.services()) {
            var name = names.keyFor("services", service.name());
            var body = ServiceExport.of(service, names, volumes, warnings);
            if (awaited.contains(name)
                    && !service.mode().job()
                    && service.restart().equals(Defaults.RESTART)) {
                // Write the condition explicitly: for a service that others wait for with
                // service_completed_successfully, it would default to on-failure.
                body.withObjectProperty("deploy").putObject("restart_policy").put("condition", "any");
            }
            services.set(name, body);
        }
        networks();
        volumes();
        var secrets = new TreeMap<String, Optional<ContentVersion>>();
        stack.secrets().forEach(secret -> secrets.put(secret.name(), secret.version()));
        stack.externalSecrets().forEach(name -> secrets.put(name, Optional.empty()));
        putSecretsOrConfigs("secrets", secrets);
        var configs = new TreeMap<String, Optional<ContentVersion>>();
        stack.configs().forEach(config -> configs.put(config.name(), config.version()));
        stack.externalConfigs().forEach(name -> configs.put(name, Optional.empty()));
        putSecretsOrConfigs("configs", configs);
        var style = YAMLFactory.builder()
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
                .enable(YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR);
        var document = escaped(root);
        return new Exported(
                YamlOutput.write(style, factory -> new YAMLMapper(factory).writeValueAsString(document)), warnings);
    }

    private void networks() {
        var entries = JsonNodeFactory.instance.objectNode();
        stack.networks().forEach(network -> entries.set(names.keyFor("networks", network.name()), network(network)));
        stack.externalNetworks().forEach(name -> external(entries, "networks", name, Optional.empty()));
        // The engine's predefined networks belong to no stack but must still be declared.
        stack.services().stream()
                .flatMap(service -> service.networks().stream())
                .map(NetworkAttachment::network)
                .filter(NetworkConverter.PREDEFINED::contains)
                .forEach(name -> external(entries, "networks", name, Optional.empty()));
        if (!entries.isEmpty()) {
            root.set("networks", entries);
        }
    }

    private ObjectNode network(NetworkSpec network) {
        var body = JsonNodeFactory.instance.objectNode();
        names.putName(body, network.name());
        if (!network.driver().equals(Defaults.NETWORK_DRIVER)) {
            body.put("driver", network.driver());
        }
        JsonFields.pairs(body, "driver_opts", network.driverOptions());
        JsonFields.flag(body, "internal", network.internal());
        JsonFields.flag(body, "attachable", network.attachable());
        JsonFields.pairs(body, "labels", scope.userLabels(network.labels()));
        JsonFields.flag(body, "enable_ipv6", network.ipv6().isPresent());
        var pools = body.arrayNode();
        for (var pool : network.pools()) {
            var entry = pools.addObject().put("subnet", pool.subnet().toString());
            pool.gateway().ifPresent(gateway -> entry.put("gateway", gateway.toString()));
            pool.range().ifPresent(range -> entry.put("ip_range", range.toString()));
        }
        network.ipv6()
                .flatMap(NetworkSpec.Ipv6Pool::subnet)
                .ifPresent(subnet -> pools.addObject().put("subnet", subnet.toString()));
        if (!pools.isEmpty()) {
            body.putObject("ipam").set("config", pools);
        }
        Stream.of("gateway", "ip_range")
                .filter(key -> !pools.findValues(key).isEmpty())
                .forEach(key ->
                        warnings.add("network " + network.name() + ": docker stack rejects the key `" + key + "`"));
        return body;
    }

    private void external(ObjectNode entries, String section, String name, Optional<ContentVersion> version) {
        var body = entries.putObject(names.keyFor(section, name));
        body.put("external", true);
        body.put("name", name);
        version.ifPresent(content -> body.put("x-version", content.value()));
    }

    private void putSecretsOrConfigs(String section, SortedMap<String, Optional<ContentVersion>> versions) {
        var entries = JsonNodeFactory.instance.objectNode();
        versions.forEach((name, version) -> external(entries, section, name, version));
        if (!entries.isEmpty()) {
            root.set(section, entries);
        }
    }

    private void volumes() {
        var entries = volumes.declarations(names, warnings);
        if (!entries.isEmpty()) {
            BackupExport.moveToVolumes(stack, names, root.get("services"), entries);
            root.set("volumes", entries);
        }
    }

    /** Doubles dollar signs so that they are not interpolated. */
    private static JsonNode escaped(JsonNode node) {
        return switch (node) {
            case StringNode text -> StringNode.valueOf(text.stringValue().replace("$", "$$"));
            case ArrayNode array -> {
                var copy = JsonNodeFactory.instance.arrayNode();
                array.forEach(item -> copy.add(escaped(item)));
                yield copy;
            }
            case ObjectNode object -> {
                var copy = JsonNodeFactory.instance.objectNode();
                object.properties().forEach(entry -> copy.set(entry.getKey(), escaped(entry.getValue())));
                yield copy;
            }
            default -> node;
        };
    }
}
