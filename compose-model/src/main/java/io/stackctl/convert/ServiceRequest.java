package io.stackctl.convert;

import io.stackctl.cluster.Network;
import io.stackctl.cluster.NetworkId;
import io.stackctl.compose.ComposeDialect;
import io.stackctl.compose.LegacyRestart;
import io.stackctl.compose.RestartConditions;
import io.stackctl.compose.model.Deploy;
import io.stackctl.compose.model.Located;
import io.stackctl.compose.model.Port;
import io.stackctl.compose.model.Service;
import io.stackctl.inspect.DefaultValues;
import io.stackctl.inspect.KnownObjects;
import io.stackctl.inspect.SpecDetails;
import io.stackctl.spec.Defaults;
import io.stackctl.spec.FileReference;
import io.stackctl.spec.Restart;
import io.stackctl.spec.Rollout;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.template.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds the request that creates one service: the JSON of its spec, without the defaults that the compose file does
 * not specify, and with values spelled as in that file.
 */
final class ServiceRequest {
    static final String CONFIG_ID_PREFIX = "config-id-";

    /** IDs are assigned by a cluster, so placeholders derived from the names are used instead. */
    private static final KnownObjects PLACEHOLDERS = new KnownObjects() {
        @Override
        public Optional<Network> network(String name) {
            return Optional.empty();
        }

        @Override
        public Optional<Network> network(NetworkId id) {
            return Optional.empty();
        }

        @Override
        public Optional<String> secret(FileReference file) {
            return Optional.of("secret-id-" + file.name());
        }

        @Override
        public Optional<String> config(FileReference file) {
            return Optional.of(CONFIG_ID_PREFIX + file.name());
        }
    };

    private final ServiceSpec spec;
    private final Service service;
    private final Deploy deploy;

    private ServiceRequest(ServiceSpec spec, Service service) {
        this.spec = spec;
        this.service = service;
        this.deploy = service.deploy();
    }

    /** @param configNames maps a config's key in the file to its name in the cluster */
    static ObjectNode of(ServiceSpec spec, Service service, UnaryOperator<String> configNames, ComposeDialect dialect) {
        String json = Json.compact(SpecDetails.json(spec, PLACEHOLDERS, DefaultValues.SHOWN));
        ObjectNode body = (ObjectNode) JsonMapper.shared().readTree(json);
        ObjectNode container = body.withObject("/TaskTemplate/ContainerSpec");
        ContainerRequestBody.adjust(container, spec.container(), service, configNames, dialect);
        new ServiceRequest(spec, service).adjust(body, dialect);
        return body;
    }

    private void adjust(ObjectNode body, ComposeDialect dialect) {
        ObjectNode task = body.withObjectProperty("TaskTemplate");
        task.remove(List.of("Runtime", "RestartPolicy"));
        resources(task.withObjectProperty("Resources"));
        restart(task);
        networks(task);
        ObjectNode placement = task.withObjectProperty("Placement");
        JsonFields.texts(
                placement,
                "Constraints",
                deploy.placement().constraints().stream().map(Located::value).toList());
        JsonFields.keepIf(placement, "Platforms", dialect != ComposeDialect.DOCKER_STACK);
        if (dialect != ComposeDialect.DOCKER_STACK) {
            deploy.restartPolicy()
                    .flatMap(Deploy.RestartPolicy::condition)
                    .map(RestartConditions::canonical)
                    .ifPresent(condition ->
                            task.withObjectProperty("RestartPolicy").put("Condition", condition.value()));
        }
        if (deploy.replicas().isEmpty()) {
            body.path("Mode").forEach(mode -> ((ObjectNode) mode).removeAll());
        }
        body.remove(List.of("UpdateConfig", "RollbackConfig", "EndpointSpec"));
        deploy.update().ifPresent(update -> body.set("UpdateConfig", rollout(spec.update(), update)));
        deploy.rollback().ifPresent(rollback -> body.set("RollbackConfig", rollout(spec.rollback(), rollback)));
        if (dialect != ComposeDialect.DOCKER_STACK && spec.rollback().order() != Defaults.ROLLOUT.order()) {
            // The Engine API does not derive the rollback order from the update order.
            body.withObjectProperty("RollbackConfig")
                    .put("Parallelism", spec.rollback().parallelism())
                    .put("Order", SpecDetails.word(spec.rollback().order()));
        }
        body.set("EndpointSpec", endpoint());
    }

    private void resources(ObjectNode resources) {
        JsonFields.keepIf(resources, "Limits", deploy.limits().isPresent());
        JsonFields.keepIf(resources, "Reservations", deploy.reservations().isPresent());
        deploy.reservations().filter(declared -> !declared.generic().isEmpty()).ifPresent(declared -> {
            ArrayNode generic = resources.withObjectProperty("Reservations").putArray("GenericResources");
            declared.generic()
                    .forEach(resource -> generic.addObject()
                            .putObject("DiscreteResourceSpec")
                            .put("Kind", resource.kind())
                            .put("Value", resource.value()));
        });
    }

    /** Adds {@code RestartPolicy}. If {@code restart} is ignored, the request has none, so the manager's default applies. */
    private void restart(ObjectNode task) {
        Restart restart = spec.restart();
        if (deploy.restartPolicy().isPresent()) {
            Deploy.RestartPolicy policy = deploy.restartPolicy().get();
            ObjectNode body = task.putObject("RestartPolicy");
            policy.condition().ifPresent(condition -> body.put("Condition", condition.value()));
            policy.delay().ifPresent(_ -> body.put("Delay", restart.delay().toNanos()));
            policy.maxAttempts().ifPresent(_ -> body.put("MaxAttempts", restart.maxAttempts()));
            policy.window().ifPresent(_ -> body.put("Window", restart.window().toNanos()));
            return;
        }
        service.restart()
                .flatMap(text -> LegacyRestart.parse(text.value()))
                .flatMap(LegacyRestart::condition)
                .filter(condition -> condition == restart.condition())
                .ifPresent(condition -> {
                    ObjectNode body = task.putObject("RestartPolicy");
                    body.put("Condition", SpecDetails.word(condition));
                    if (condition == Restart.Condition.ON_FAILURE) {
                        body.put("MaxAttempts", restart.maxAttempts());
                    }
                });
    }

    private void networks(ObjectNode task) {
        ArrayNode networks = task.putArray("Networks");
        spec.networks().forEach(attachment -> {
            ObjectNode network = networks.addObject();
            network.put("Target", attachment.network());
            JsonFields.texts(network, "Aliases", attachment.aliases());
            JsonFields.pairs(network, "DriverOpts", attachment.driverOptions());
        });
    }

    private static ObjectNode rollout(Rollout rollout, Deploy.Rollout declared) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        body.put("Parallelism", rollout.parallelism());
        JsonFields.number(body, "Delay", rollout.delay().toNanos());
        declared.failureAction().ifPresent(action -> JsonFields.text(body, "FailureAction", action.value()));
        declared.monitor()
                .ifPresent(monitor ->
                        JsonFields.number(body, "Monitor", monitor.value().toNanos()));
        // The API field has single precision. Write it as a float, so that 0.1 is printed without rounding noise.
        body.put(
                "MaxFailureRatio",
                declared.maxFailureRatio()
                        .map(Located::value)
                        .orElse(rollout.maxFailureRatio())
                        .floatValue());
        body.put("Order", declared.order().map(Located::value).orElse(""));
        return body;
    }

    private ObjectNode endpoint() {
        ObjectNode endpoint = JsonNodeFactory.instance.objectNode();
        deploy.endpointMode()
                .ifPresent(mode -> endpoint.put("Mode", mode.value().toLowerCase(Locale.ROOT)));
        List<Port> ports = GoSort.sorted(
                service.ports(),
                Comparator.comparingLong(port -> port.published().orElse(0L)));
        if (!ports.isEmpty()) {
            ArrayNode array = endpoint.putArray("Ports");
            ports.forEach(port -> {
                ObjectNode entry = array.addObject();
                port.protocol().ifPresent(protocol -> entry.put("Protocol", protocol.value()));
                JsonFields.number(entry, "TargetPort", port.target().orElse(0L));
                JsonFields.number(entry, "PublishedPort", port.published().orElse(0L));
                port.mode().ifPresent(mode -> entry.put("PublishMode", mode.value()));
                port.hostAddress().ifPresent(address -> entry.put("HostIP", address));
            });
        }
        return endpoint;
    }
}
