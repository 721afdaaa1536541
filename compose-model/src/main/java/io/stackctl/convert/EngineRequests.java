package io.stackctl.convert;

import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.model.ComposeFile;
import io.stackctl.compose.model.FileObject;
import io.stackctl.spec.ConfigSpec;
import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.SecretSpec;
import io.stackctl.spec.StackSpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a stack as the Engine API requests that {@code docker stack deploy} would send: networks, then secrets,
 * configs and services, each sorted by name.
 *
 * <p>Values come from the spec, which has every default filled in. Docker sends only what the file specifies, so the
 * file determines which fields appear and how they are spelled.
 */
public final class EngineRequests {
    private final StackScope scope;
    private final ComposeFile file;
    private final ArrayNode requests = JsonNodeFactory.instance.arrayNode();

    private final ComposeDialect dialect;

    private EngineRequests(StackScope scope, ComposeFile file, ComposeDialect dialect) {
        this.dialect = dialect;
        this.scope = scope;
        this.file = file;
    }

    /**
     * Returns the requests as a JSON array of {@code path} and {@code body}, ending with a line break. {@code file} is
     * the file that the stack was converted from. With {@link ComposeDialect#STACKCTL}, the requests also include settings
     * that {@code docker stack} drops, if the API has fields for them.
     */
    public static String print(StackConverter.Converted converted, ComposeFile file, ComposeDialect dialect) {
        StackSpec stack = converted.stack().orElseThrow();
        EngineRequests requests = new EngineRequests(new StackScope(stack.name()), file, dialect);
        requests.add(stack, converted.secrets(), converted.configs());
        return JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(requests.requests) + "\n";
    }

    private void add(StackSpec stack, List<FileContent> secrets, List<FileContent> configs) {
        stack.networks().forEach(network -> request("/networks/create", network(network)));
        stack.secrets().forEach(secret -> request("/secrets/create", secret(secret, secrets)));
        stack.configs().forEach(config -> request("/configs/create", config(config, configs)));
        Map<String, io.stackctl.compose.model.Service> services =
                byName(file.services(), service -> scope.name(service.name()));
        stack.services()
                .forEach(service -> request(
                        "/services/create",
                        ServiceRequest.of(
                                service,
                                Optional.ofNullable(services.get(service.name()))
                                        .orElseThrow(),
                                this::configName,
                                dialect)));
    }

    private String configName(String key) {
        Optional<FileObject> object = Optional.ofNullable(file.configs().get(key));
        return scope.name(key, object.flatMap(FileObject::name));
    }

    private void request(String path, ObjectNode body) {
        requests.addObject().put("path", path).set("body", body);
    }

    private ObjectNode network(NetworkSpec network) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("Name", network.name());
        body.put("Driver", network.driver());
        JsonFields.pairs(body, "Options", network.driverOptions());
        body.put("Internal", network.internal());
        body.put("Attachable", network.attachable());
        JsonFields.flag(body, "EnableIPv6", network.ipv6().isPresent());
        JsonFields.pairs(body, "Labels", network.labels());
        Optional.ofNullable(byName(file.networks(), declared -> scope.name(declared.key(), declared.name()))
                        .get(network.name()))
                .filter(declared ->
                        declared.ipamDriver().isPresent() || !declared.pools().isEmpty())
                .ifPresent(declared -> {
                    ObjectNode ipam = body.putObject("IPAM");
                    declared.ipamDriver().ifPresent(driver -> ipam.put("Driver", driver));
                    if (!declared.pools().isEmpty()) {
                        ArrayNode pools = ipam.putArray("Config");
                        declared.pools().forEach(pool -> {
                            ObjectNode poolJson = pools.addObject()
                                    .put("Subnet", pool.subnet().value());
                            pool.range().ifPresent(range -> poolJson.put("IPRange", range.value()));
                            pool.gateway().ifPresent(gateway -> poolJson.put("Gateway", gateway.value()));
                        });
                    }
                });
        return body;
    }

    private ObjectNode secret(SecretSpec secret, List<FileContent> contents) {
        ObjectNode body = content(secret.name(), secret.labels(), contents);
        Optional.ofNullable(byName(file.secrets(), declared -> scope.name(declared.key(), declared.name()))
                        .get(secret.name()))
                .ifPresent(declared -> declared.driver().ifPresent(driver -> {
                    ObjectNode driverJson = body.putObject("Driver");
                    driverJson.put("Name", driver.value());
                    JsonFields.pairs(driverJson, "Options", declared.driverOptions());
                }));
        secret.templating().ifPresent(templating -> body.putObject("Templating").put("Name", templating));
        return body;
    }

    private static ObjectNode config(ConfigSpec config, List<FileContent> contents) {
        ObjectNode body = content(config.name(), config.labels(), contents);
        config.templating().ifPresent(templating -> body.putObject("Templating").put("Name", templating));
        return body;
    }

    private static ObjectNode content(String name, SortedMap<String, String> labels, List<FileContent> contents) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("Name", name);
        JsonFields.pairs(body, "Labels", labels);
        contents.stream()
                .filter(content -> content.name().equals(name))
                .forEach(content -> body.put("Data", Base64.getEncoder().encodeToString(content.bytes())));
        return body;
    }

    private static <T> Map<String, T> byName(SortedMap<String, T> declared, Function<T, String> name) {
        return declared.values().stream().collect(Collectors.toMap(name, value -> value, (first, _) -> first));
    }
}
