package io.stackctl.compose;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.spec.project.SharedNamespaces.Kind;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Replaces {@code network_mode}, {@code pid} and {@code ipc} values that name another service with container labels,
 * which tell the node to join that service's Linux namespace.
 */
final class ProjectNamespaces {
    private static final String SERVICE = "service:";
    private static final String CONTAINER = "container:";

    /** The engine rejects these keys for a container that has no network namespace of its own. */
    private static final List<String> NETWORK_KEYS = List.of("networks", "ports", "hostname", "dns", "extra_hosts");

    private record NamespaceJoin(String service, Kind kind, String owner, Span span) {}

    private final Yaml.Mapping services;
    private final Context context;
    private final List<NamespaceJoin> joins = new ArrayList<>();

    private ProjectNamespaces(Yaml.Mapping services, Context context) {
        this.services = services;
        this.context = context;
    }

    static Yaml.Mapping apply(Yaml.Mapping file, Context context) {
        ProjectNamespaces namespaces = new ProjectNamespaces(Trees.child(file, "services"), context);
        Yaml.Mapping result =
                Trees.mapServices(file, (name, service) -> namespaces.rewriteJoiner(name.name(), service));
        return namespaces.joins.isEmpty()
                ? result
                : Trees.mapServices(result, (name, service) -> namespaces.rewriteOwner(name.name(), service));
    }

    /** Whether this key and value of a service ask for the namespace of another container. */
    static boolean joinsAnother(String key, String value) {
        return (value.startsWith(SERVICE) || value.startsWith(CONTAINER))
                && Arrays.stream(Kind.values()).anyMatch(kind -> kind.key().equals(key));
    }

    private Yaml.Mapping rewriteJoiner(String name, Yaml.Mapping service) {
        Yaml.Mapping result = service;
        for (Kind kind : Kind.values()) {
            Optional<Located<String>> mode = ValueReader.of(service)
                    .located(kind.key())
                    .filter(setting -> joinsAnother(kind.key(), setting.value()));
            if (mode.isEmpty()) {
                continue;
            }
            Span span = mode.get().span();
            result = kind == Kind.NETWORK ? withoutNetwork(result, span) : result.without(kind.key());
            Optional<String> owner = owner(name, kind, mode.get());
            if (owner.isPresent()) {
                joins.add(new NamespaceJoin(name, kind, owner.get(), span));
                // In the cluster, dots in a service name are replaced with dashes.
                Yaml label = Yaml.Scalar.text(owner.get().replace('.', '-'), span);
                result = DependencyNormalizer.withStartedDependency(
                        Trees.put(result, List.of("labels", kind.label()), label), owner.get(), span);
            }
        }
        return result;
    }

    private Optional<String> owner(String name, Kind kind, Located<String> mode) {
        boolean byContainer = mode.value().startsWith(CONTAINER);
        String target = mode.value().split(":", 2)[1];
        Optional<String> owner = byContainer
                ? services.entries().keySet().stream()
                        .filter(other -> ValueReader.of(Trees.child(services, other))
                                .text("container_name")
                                .equals(Optional.of(target)))
                        .findFirst()
                : services.get(target).map(_ -> target);
        if (owner.isEmpty() && byContainer) {
            context.reject(
                    mode.span(),
                    Code.FORBIDDEN_KEY,
                    "a task cannot join the namespace of a container outside the project",
                    "add that container to the project, and write `service:NAME`");
        } else if (owner.isEmpty()) {
            context.reject(
                    mode.span(),
                    Code.UNDEFINED_REFERENCE,
                    "`" + kind.key() + "` names service `" + target + "`, which the file does not define",
                    "correct the name, or activate the profile of that service");
        } else if (owner.get().equals(name)) {
            context.reject(
                    mode.span(),
                    Code.CIRCULAR_REFERENCE,
                    "service `" + name + "` cannot join its own namespace",
                    "remove `" + kind.key() + "`");
        }
        return owner.filter(other -> !other.equals(name));
    }

    private Yaml.Mapping withoutNetwork(Yaml.Mapping service, Span span) {
        Yaml.Mapping result = service;
        for (String key : NETWORK_KEYS) {
            if (service.get(key).filter(ProjectNamespaces::hasContent).isPresent()) {
                context.reject(
                        ValueReader.of(service).keySpan(key),
                        Code.CONFLICTING_KEYS,
                        "`" + key + "` conflicts with a `network_mode` that names another container",
                        "move it to the service that owns the network namespace");
            }
            result = result.without(key);
        }
        return result.with(Kind.NETWORK.key(), Yaml.Scalar.text("none", span));
    }

    private static boolean hasContent(Yaml value) {
        return switch (value) {
            case Yaml.Mapping mapping -> !mapping.entries().isEmpty();
            case Yaml.Sequence sequence -> !sequence.items().isEmpty();
            case Yaml.Scalar _ -> !Normalizers.textOrEmpty(value).isEmpty();
        };
    }

    /**
     * Sets {@code ipc: shareable} on a service whose IPC namespace another service joins, because the engine requires
     * it.
     */
    private Yaml.Mapping rewriteOwner(String name, Yaml.Mapping service) {
        Optional<NamespaceJoin> join = joins.stream()
                .filter(other -> other.kind() == Kind.IPC && other.owner().equals(name))
                .findFirst();
        boolean joinsAnother = joins.stream()
                .anyMatch(candidate ->
                        candidate.kind() == Kind.IPC && candidate.service().equals(name));
        if (join.isEmpty() || joinsAnother) {
            return service;
        }
        String mode = ValueReader.of(service).text("ipc").orElse("");
        if (mode.equals("private") || mode.equals("none")) {
            context.reject(
                    join.get().span(),
                    Code.CONFLICTING_KEYS,
                    "service `" + name + "` has `ipc: " + mode + "`, so its IPC namespace cannot be joined",
                    "set `ipc: shareable` there");
        }
        return mode.isEmpty()
                ? service.with("ipc", Yaml.Scalar.text("shareable", join.get().span()))
                : service;
    }
}
