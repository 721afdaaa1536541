package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.Restart;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.yaml.Yaml;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Defaults the restart condition to {@code on-failure} for services that other services wait for with
 * {@code service_completed_successfully}. They are meant to exit, and swarm mode's default would restart them forever.
 */
final class AwaitedServices {
    private AwaitedServices() {}

    static Yaml.Mapping apply(Yaml.Mapping file, Diagnostics.Collector diagnostics) {
        List<Yaml.Entry> services = ValueReader.of(file).section("services").entries();
        Set<String> awaited = new HashSet<>();
        services.stream()
                .flatMap(service -> ValueReader.asMapping(service.value()).stream())
                .flatMap(service -> DependencyNormalizer.bind(ValueReader.of(service)).stream())
                .filter(dependency -> dependency.condition() == ServiceSpec.Dependencies.Condition.COMPLETED)
                .forEach(dependency -> awaited.add(dependency.service().value()));
        if (awaited.isEmpty()) {
            return file;
        }
        List<Yaml.Entry> adjusted = services.stream()
                .map(entry -> awaited.contains(entry.key().name()) && entry.value() instanceof Yaml.Mapping service
                        ? new Yaml.Entry(entry.key(), adjust(entry.key(), service, diagnostics))
                        : entry)
                .toList();
        return file.with(
                "services", Yaml.Mapping.of(adjusted, ValueReader.of(file).valueSpan("services")));
    }

    private static Yaml.Mapping adjust(Yaml.Key name, Yaml.Mapping service, Diagnostics.Collector diagnostics) {
        ValueReader deploy = ValueReader.of(service).section("deploy");
        if (deploy.text("mode").orElse("").endsWith("-job")) {
            return service;
        }
        Optional<String> restart = ValueReader.of(service).text("restart").filter(_ -> !deploy.has("restart_policy"));
        Optional<String> condition = deploy.section("restart_policy")
                .located("condition")
                .map(declared -> RestartConditions.canonical(declared).value());
        if (restart.isEmpty() && condition.isEmpty()) {
            Yaml.Mapping section = child(service, "deploy");
            Yaml.Mapping policy =
                    child(section, "restart_policy").with("condition", Yaml.Scalar.text("on-failure", name.span()));
            return service.with("deploy", section.with("restart_policy", policy));
        }
        boolean always = condition.filter("any"::equalsIgnoreCase).isPresent()
                || restart.flatMap(LegacyRestart::parse)
                        .flatMap(LegacyRestart::condition)
                        .equals(Optional.of(Restart.Condition.ANY));
        if (always) {
            diagnostics.add(Diagnostic.at(
                            name.span(),
                            Code.AWAITED_SERVICE_RESTARTS,
                            "another service waits for `" + name.name()
                                    + "` to complete, but its restart policy restarts it after each success")
                    .withLabel("use `on-failure`, or remove the restart policy"));
        }
        return service;
    }

    private static Yaml.Mapping child(Yaml.Mapping parent, String key) {
        return parent.get(key)
                .flatMap(ValueReader::asMapping)
                .orElseGet(() -> Yaml.Mapping.of(List.of(), parent.span()));
    }
}
