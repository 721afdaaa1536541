package io.stackctl.node.engineapi.swarm;

import io.stackctl.cluster.Bytes;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.ConfigId;
import io.stackctl.cluster.SecretId;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.inspect.ContentDetails;
import io.stackctl.inspect.Fields;
import io.stackctl.node.engineapi.http.ApiPath;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.ContentVersion;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists and inspects secrets or configs. */
final class ContentReads {
    private static final List<String> FILTER_KEYS = List.of("id", "name", "names", Filters.LABEL);

    private final String kind;
    private final List<SecretOrConfig> all;

    /** A secret or config. {@code content} is present only for a config. */
    record SecretOrConfig(
            String id,
            String name,
            ContentVersion version,
            SortedMap<String, String> labels,
            Optional<Bytes> content,
            Instant createdAt) {}

    private ContentReads(String kind, Stream<SecretOrConfig> all) {
        this.kind = kind;
        this.all = all.toList();
    }

    /** Whether the object is being removed with its stack, in which case its name is already free. */
    private static boolean isBeingRemoved(ClusterState state, Optional<StackId> stack) {
        return stack.flatMap(state.stacks()::get).filter(Stack::removing).isPresent();
    }

    /** Whether an object with that ID exists and is being removed with its stack; see {@link #isBeingRemoved}. */
    static boolean isBeingRemoved(ClusterState state, ObjectKind kind, String id) {
        var stack = kind == ObjectKind.SECRET
                ? state.secrets().get(new SecretId(id)).flatMap(StoredSecret::stack)
                : state.configs().get(new ConfigId(id)).flatMap(StoredConfig::stack);
        return isBeingRemoved(state, stack);
    }

    static ContentReads secrets(ClusterState state) {
        return new ContentReads(
                "secret",
                state.secrets()
                        .values()
                        .filter(secret -> !isBeingRemoved(state, secret.stack()))
                        .map(secret -> new SecretOrConfig(
                                secret.id().value(),
                                secret.name(),
                                secret.version(),
                                secret.labels(),
                                Optional.empty(),
                                secret.createdAt())));
    }

    static ContentReads configs(ClusterState state) {
        return new ContentReads(
                "config",
                state.configs()
                        .values()
                        .filter(config -> !isBeingRemoved(state, config.stack()))
                        .map(config -> new SecretOrConfig(
                                config.id().value(),
                                config.name(),
                                config.version(),
                                config.labels(),
                                Optional.of(config.content()),
                                config.createdAt())));
    }

    /**
     * Returns the newest object of each name. Docker has one object per name; older versions are kept for services that
     * still use them or may roll back to them.
     */
    private Stream<SecretOrConfig> newest() {
        var newest = new TreeMap<String, SecretOrConfig>();
        all.stream()
                .sorted(Comparator.comparing(SecretOrConfig::createdAt))
                .forEach(content -> newest.put(content.name(), content));
        return newest.values().stream();
    }

    SecretOrConfig find(String nameOrId) throws ApiException {
        var byId = all.stream().filter(content -> content.id().equals(nameOrId)).findFirst();
        return byId.isPresent()
                ? byId.get()
                : ObjectResolver.resolve(kind, nameOrId, this::newest, SecretOrConfig::id, SecretOrConfig::name);
    }

    List<Fields> list(ApiPath path) throws ApiException {
        var filters = Filters.of(path, FILTER_KEYS);
        return newest().filter(content ->
                        matchesIdOrName(filters, content) && filters.matchesLabels(Filters.LABEL, content.labels()))
                .map(ContentReads::render)
                .toList();
    }

    /**
     * For secrets and configs, unlike other objects, Docker requires only one of the id, name and names filters to
     * match, and ignores the case of names.
     */
    private static boolean matchesIdOrName(Filters filters, SecretOrConfig content) {
        var name = content.name().toLowerCase(Locale.ROOT);
        return !(filters.has("id") || filters.has("name") || filters.has("names"))
                || filters.get("id").stream().anyMatch(content.id()::startsWith)
                || filters.get("name").stream().anyMatch(prefix -> name.startsWith(prefix.toLowerCase(Locale.ROOT)))
                || filters.get("names").stream().anyMatch(name::equalsIgnoreCase);
    }

    static Fields render(SecretOrConfig content) {
        return ContentDetails.of(
                        content.id(),
                        content.name(),
                        content.version(),
                        content.labels(),
                        content.content(),
                        content.createdAt())
                .object("Version", new Fields().put("Index", Value.of(SpecHashVersion.ofLabels(content.labels()))));
    }
}
