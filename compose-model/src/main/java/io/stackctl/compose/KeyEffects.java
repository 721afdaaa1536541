package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.compose.model.Located;
import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.spec.ContainerDns;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reports keys whose effect may be surprising: valid keys that have no effect in a stack, and keys that Docker ignores
 * but stackctl applies.
 */
final class KeyEffects {
    private static final String SAME_NETWORK =
            "put both services on one network, and add any other name under its `aliases`";
    private static final String CPU_LIMIT_REMEDY = "set `deploy.resources.limits.cpus`";
    private static final String LOCAL_ONLY = "it applies only to local development with docker compose";

    /** Maps each ignored key to the reason or a replacement. */
    static final Map<String, String> IGNORED = Map.ofEntries(
            entry("annotations", "use `labels`"),
            entry("attach", LOCAL_ONLY),
            entry("blkio_config", "block I/O limits are not supported"),
            entry("build", "deploy with `--project` or `--build` to build the image and send it to the nodes"),
            entry("cpu_count", CPU_LIMIT_REMEDY),
            entry("cpu_percent", CPU_LIMIT_REMEDY),
            entry("cpu_period", CPU_LIMIT_REMEDY),
            entry("cpu_rt_period", CPU_LIMIT_REMEDY),
            entry("cpu_rt_runtime", CPU_LIMIT_REMEDY),
            entry("credential_spec", "it applies only to Windows nodes"),
            entry("develop", LOCAL_ONLY),
            entry("external_links", SAME_NETWORK),
            entry("gpus", "deploy with `--project`, or set `runtime: nvidia`"),
            entry("label_file", "write the labels under `labels`"),
            entry("links", SAME_NETWORK),
            entry("mac_address", "the MAC address is derived from the IP address that the cluster assigns"),
            entry("models", LOCAL_ONLY),
            entry("oom_kill_disable", "use `oom_score_adj`"),
            entry("provider", LOCAL_ONLY),
            entry("pull_refresh_after", "use `pull_policy: always`"),
            entry("storage_opt", "configure storage options in Docker Engine"),
            entry("use_api_socket", "mount /var/run/docker.sock as a volume"));

    /** The hooks that only a project runs, each with its replacement in a plain stack. */
    static final Map<String, String> HOOKS = Map.of(
            "post_start", "run the command in the image's entrypoint",
            "pre_stop", "run the command when the process receives `stop_signal`");

    /** Keys that Docker ignores and stackctl applies, each with the hint shown for an unsupported value. */
    static final Map<String, String> HONORED = Map.ofEntries(
            entry("cgroup", "use `host` or `private`"),
            entry("cgroup_parent", ""),
            entry("cgroupns_mode", "use `host` or `private`"),
            entry("depends_on", ""),
            entry("devices", "specify host devices as `/dev/source:/dev/target:rwm`"),
            entry("domainname", ""),
            entry("ipc", "containers have their own IPC namespace; use `host` to share the host's"),
            entry("network_mode", "only `host` and `none` are supported, and only without `networks`"),
            entry("oom_score_adj", ""),
            entry("pid", "containers have their own PID namespace; use `host` to share the host's"),
            entry("privileged", ""),
            entry("pull_policy", "use `always`, `missing` or `never`"),
            entry("security_opt", ""),
            entry("shm_size", "use a size such as `64M`"),
            entry("tmpfs", ""),
            entry("userns_mode", "only `host` is supported"),
            entry("uts", "only `host` is supported"));

    /** The keys that Docker ignores and that change a container's isolation, so that a migrated stack needs a review. */
    private static final Set<String> CHANGES_ISOLATION = Set.of(
            "cgroup_parent",
            "cgroupns_mode",
            "devices",
            "ipc",
            "network_mode",
            "pid",
            "privileged",
            "security_opt",
            "userns_mode");

    static final Map<String, String> DEPRECATED = Map.of(
            "container_name",
            "remove it and connect to the service by its name, or deploy with `--project` to make it an alias",
            "expose",
            "remove it; services on the same network can reach each other on any port");

    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    private final Optional<ProjectKeyEffects> project;

    private KeyEffects(Yaml.Mapping file, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.project = dialect == ComposeDialect.PROJECT
                ? Optional.of(new ProjectKeyEffects(file, diagnostics))
                : Optional.empty();
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    static void report(Yaml.Mapping file, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        KeyEffects effects = new KeyEffects(file, dialect, diagnostics);
        for (Yaml.Entry service : ValueReader.of(file).section("services").entries()) {
            ValueReader.asMapping(service.value())
                    .ifPresent(mapping -> effects.checkService(service.key().name(), mapping));
        }
    }

    private void checkService(String name, Yaml.Mapping service) {
        ValueReader reader = ValueReader.of(service);
        for (Yaml.Entry entry : service.entries().values()) {
            String key = entry.key().name();
            if ((key.equals(BuildNormalizer.KEY) && dialect.builds())
                    || (project.isPresent() && project.get().report(reader, entry))) {
                continue;
            }
            if (dialect != ComposeDialect.DOCKER_STACK && isRedundant(reader, key)) {
                continue;
            }
            if (HOOKS.containsKey(key)) {
                refuseHook(reader, entry);
            } else if (IGNORED.containsKey(key)) {
                warn(entry, Code.IGNORED_KEY, IGNORED.getOrDefault(key, ""));
            } else if (DEPRECATED.containsKey(key)) {
                warn(entry, Code.DEPRECATED_KEY, DEPRECATED.getOrDefault(key, ""));
            } else if (HONORED.containsKey(key)) {
                noteHonored(name, reader, entry);
            }
        }
        checkRestart(name, reader);
        checkDns(reader);
        reader.section("networks").entries().forEach(this::checkAttachment);
        if (dialect != ComposeDialect.DOCKER_STACK
                && reader.has("network_mode")
                && reader.has("ports")
                && AccessBinder.bind(reader).networkMode().isPresent()) {
            diagnostics.add(
                    Diagnostic.at(
                                    reader.keySpan("ports"),
                                    Code.IGNORED_KEY,
                                    "`ports` has no effect with `network_mode`")
                            .withLabel(
                                    "with `host`, the process listens directly on the host's ports; with `none`, it has no network"));
        }
    }

    private void refuseHook(ValueReader service, Yaml.Entry entry) {
        String key = entry.key().name();
        if (!service.items(key).isEmpty()) {
            diagnostics.add(Diagnostic.at(
                            entry.key().span(), Code.FORBIDDEN_KEY, "`" + key + "` would not run in a plain stack")
                    .withLabel("deploy with `--project`, or " + HOOKS.getOrDefault(key, "")));
        }
    }

    /** Whether the key asks only for what every stack has: services reach each other by name, on any port. */
    private static boolean isRedundant(ValueReader service, String key) {
        return key.equals("expose")
                || (key.equals("links") && service.texts(key).stream().noneMatch(KeyEffects::hasAlias));
    }

    private static boolean hasAlias(String link) {
        String[] names = link.split(":", 2);
        return names.length > 1 && !names[0].equals(names[1]);
    }

    /**
     * Reports a key that {@code docker stack} ignores and stackctl applies. The related position names the key and its
     * service, for the CLI's notes about these keys.
     */
    private void noteHonored(String service, ValueReader reader, Yaml.Entry entry) {
        String key = entry.key().name();
        if (dialect == ComposeDialect.DOCKER_STACK) {
            warn(entry, Code.IGNORED_KEY, "docker stack ignores it");
        } else if (ProjectNamespaces.joinsAnother(key, Normalizers.textOrEmpty(entry.value()))) {
            diagnostics.add(Diagnostic.at(
                            entry.value().span(),
                            Code.FORBIDDEN_KEY,
                            "`" + key + "` cannot name another container in a plain stack")
                    .withLabel("deploy with `--project` and write `service:NAME`, or remove the key"));
        } else if (key.equals("network_mode")
                && Normalizers.textOrEmpty(entry.value()).equals("none")
                && reader.has("networks")) {
            diagnostics.add(Diagnostic.at(
                            entry.key().span(),
                            Code.CONFLICTING_KEYS,
                            "`network_mode: none` cannot be used with `networks`")
                    .withLabel("remove `networks` to isolate the service, or remove this key"));
        } else if (!AccessBinder.supports(reader, key)) {
            warn(entry, Code.IGNORED_KEY, HONORED.getOrDefault(key, ""));
        } else if (CHANGES_ISOLATION.contains(key)) {
            diagnostics.add(
                    Diagnostic.at(
                                    entry.key().span(),
                                    Code.NOW_HONOURED,
                                    "`" + key + "` of `" + service + "` is honoured")
                            .withRelated(entry.value().span(), key + " of " + service)
                            .withLabel(
                                    "docker stack ignores it, and it changes the container's isolation; remove it unless the service needs it"));
        }
    }

    /**
     * Warns about {@code dns} entries that are not IP addresses. They are not errors, because docker stack accepts any
     * text.
     */
    private void checkDns(ValueReader reader) {
        for (Located<String> server : reader.locatedTexts("dns")) {
            if (!ContainerDns.isServer(server.value())) {
                diagnostics.add(Diagnostic.at(
                                server.span(),
                                Code.IGNORED_KEY,
                                "this `dns` entry has no effect: it is not an IP address")
                        .withLabel("use the address of the DNS server; names are not resolved here"));
            }
        }
    }

    private void checkAttachment(Yaml.Entry network) {
        ValueReader.asMapping(network.value())
                .flatMap(attachment -> attachment.entry("ipv6_address"))
                .ifPresent(entry -> warn(
                        entry,
                        Code.IGNORED_KEY,
                        "the IPv6 address is derived from the IPv4 address; set `ipv4_address` instead"));
    }

    /** Reports {@code restart: no}, which only docker stack ignores. */
    private void checkRestart(String service, ValueReader reader) {
        boolean never = reader.text("restart").filter("no"::equals).isPresent();
        if (!never || reader.section("deploy").has("restart_policy")) {
            return;
        }
        Span span = reader.valueSpan("restart");
        diagnostics.add(
                dialect == ComposeDialect.DOCKER_STACK
                        ? Diagnostic.at(
                                        span,
                                        Code.IGNORED_KEY,
                                        "`restart: no` has no effect in a stack: tasks are still restarted")
                                .withLabel("set `deploy.restart_policy.condition: none`")
                        : Diagnostic.at(span, Code.NOW_HONOURED, "`restart: no` of `" + service + "` is honoured")
                                .withRelated(span, "restart of " + service)
                                .withLabel(
                                        "docker stack ignores it; remove it if the service must return after a crash"));
    }

    private void warn(Yaml.Entry entry, Code code, String remedy) {
        diagnostics.add(
                Diagnostic.at(entry.key().span(), code, "`" + entry.key().name() + "` has no effect in a stack")
                        .withLabel(remedy));
    }
}
