package io.stackctl.compose;

import static java.util.Map.entry;

import io.stackctl.diagnostic.Code;
import io.stackctl.option.NumberOption;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Normalizes a service to long syntax, key by key. */
final class ServiceNormalizer {
    private static final ValueNormalizer BUILD = Normalizers.nonEmptyMapping(Map.ofEntries(
            entry("args", EnvironmentNormalizer::toMapping),
            entry("cache_from", Normalizers::texts),
            entry("context", Normalizers::text),
            entry("dockerfile", Normalizers::text),
            entry("extra_hosts", ExtraHostsNormalizer::apply),
            entry("labels", Normalizers::pairs),
            entry("network", Normalizers::text),
            entry("target", Normalizers::text)));

    private static final ValueNormalizer HEALTHCHECK = Normalizers.mapping(Map.of(
            "disable", Normalizers::flag,
            "interval", Normalizers::duration,
            "retries", Normalizers::count,
            "start_interval", Normalizers::duration,
            "start_period", Normalizers::duration,
            "test", ServiceNormalizer::healthcheckTest,
            "timeout", Normalizers::duration));

    private static final ValueNormalizer CREDENTIAL_SPEC = Normalizers.nonEmptyMapping(
            Map.of("config", Normalizers::text, "file", Normalizers::text, "registry", Normalizers::text));

    private static final ValueNormalizer LOGGING =
            Normalizers.mapping(Map.of("driver", Normalizers::text, "options", Normalizers::pairs));

    private static final ValueNormalizer FILE_REFERENCE = Normalizers.mapping(Map.of(
            "source", Normalizers::text,
            "target", Normalizers::text,
            "uid", Normalizers::text,
            "gid", Normalizers::text,
            "mode", ServiceNormalizer::mode));

    private static final ValueNormalizer ATTACHMENT = Normalizers.mapping(Map.of(
            "aliases", Normalizers::texts,
            "driver_opts", Normalizers::pairs,
            "ipv4_address", Normalizers::text,
            "ipv6_address", Normalizers::text));

    private static final Map<String, ValueNormalizer> KEYS = withNumberOptions(Map.ofEntries(
            entry("annotations", Normalizers::pairs),
            entry("attach", Normalizers::asIs),
            entry("blkio_config", Normalizers::asIs),
            entry("build", ServiceNormalizer::build),
            entry("cap_add", Normalizers::texts),
            entry("cap_drop", Normalizers::texts),
            entry("cgroup", Normalizers::text),
            entry("cgroup_parent", Normalizers::text),
            entry("cgroupns_mode", Normalizers::text),
            entry("command", Normalizers::command),
            entry("configs", Normalizers.list(ServiceNormalizer::fileReference)),
            entry("container_name", Normalizers::text),
            entry("cpu_count", Normalizers::asIs),
            entry("cpu_percent", Normalizers::asIs),
            entry("cpu_period", Normalizers::asIs),
            entry("cpu_rt_period", Normalizers::asIs),
            entry("cpu_rt_runtime", Normalizers::asIs),
            entry("cpus", Normalizers::asIs),
            entry("credential_spec", CREDENTIAL_SPEC),
            entry("depends_on", DependencyNormalizer::apply),
            entry("deploy", DeployNormalizer.DEPLOY),
            entry("develop", Normalizers::asIs),
            entry("device_cgroup_rules", Normalizers::texts),
            entry("devices", Devices::normalize),
            entry("dns", Normalizers::texts),
            entry("dns_opt", Normalizers::texts),
            entry("dns_search", Normalizers::texts),
            entry("domainname", Normalizers::text),
            entry("entrypoint", Normalizers::command),
            entry("env_file", EnvironmentNormalizer::files),
            entry("environment", EnvironmentNormalizer::toMapping),
            entry("expose", Normalizers::texts),
            entry("extends", ServiceNormalizer::omit),
            entry("external_links", Normalizers::texts),
            entry("extra_hosts", ExtraHostsNormalizer::apply),
            entry("gpus", Normalizers::asIs),
            entry("group_add", Normalizers::texts),
            entry("healthcheck", HEALTHCHECK),
            entry("hostname", Normalizers::text),
            entry("image", Normalizers::text),
            entry("init", Normalizers::asIs),
            entry("ipc", Normalizers::text),
            entry("isolation", Normalizers::text),
            entry("label_file", Normalizers::texts),
            entry("labels", Normalizers::pairs),
            entry("links", Normalizers::texts),
            entry("logging", LOGGING),
            entry("mac_address", Normalizers::text),
            entry("mem_limit", Normalizers::asIs),
            entry("mem_reservation", Normalizers::asIs),
            entry("models", Normalizers::asIs),
            entry("network_mode", Normalizers::text),
            entry("networks", ServiceNormalizer::networks),
            entry("oom_kill_disable", Normalizers::asIs),
            entry("pid", Normalizers::text),
            entry("pids_limit", Normalizers::asIs),
            entry("platform", Normalizers::text),
            entry("ports", PortNormalizer::apply),
            entry("post_start", Normalizers::asIs),
            entry("pre_stop", Normalizers::asIs),
            entry("privileged", Normalizers::flag),
            entry("profiles", Normalizers::texts),
            entry("provider", Normalizers::asIs),
            entry("pull_policy", Normalizers::text),
            entry("pull_refresh_after", Normalizers::text),
            entry("read_only", Normalizers::flag),
            entry("restart", Normalizers::text),
            entry("runtime", Normalizers::text),
            entry("scale", Normalizers::asIs),
            entry("secrets", Normalizers.list(ServiceNormalizer::fileReference)),
            entry("security_opt", Normalizers::texts),
            entry("shm_size", Normalizers::text),
            entry("stdin_open", Normalizers::flag),
            entry("stop_grace_period", Normalizers::duration),
            entry("stop_signal", Normalizers::text),
            entry("storage_opt", Normalizers::pairs),
            entry("sysctls", Normalizers::pairs),
            entry("tmpfs", Normalizers::texts),
            entry("tty", Normalizers::flag),
            entry("ulimits", ServiceNormalizer::ulimits),
            entry("use_api_socket", Normalizers::asIs),
            entry("user", Normalizers::text),
            entry("userns_mode", Normalizers::text),
            entry("uts", Normalizers::text),
            entry("volumes", Normalizers.list(MountNormalizer::apply)),
            entry("working_dir", Normalizers::text)));

    private static final Map<String, ValueNormalizer> PROJECT_KEYS = ProjectNormalizer.overlay(KEYS);

    private ServiceNormalizer() {}

    static Yaml.Mapping apply(Yaml.Mapping service, Context context) {
        // A project's env files are read after merging.
        Yaml.Mapping known = context.dialect() == ComposeDialect.PROJECT
                ? Normalizers.apply(service, PROJECT_KEYS, context)
                : EnvironmentNormalizer.resolve(Normalizers.apply(service, KEYS, context), _ -> context);
        List<Yaml.Entry> entries = new ArrayList<>(known.entries().values());
        service.entries().values().stream()
                .filter(entry -> entry.key().name().startsWith("x-"))
                .forEach(entry -> extension(entry, context).ifPresent(entries::add));
        return LimitAliases.apply(Yaml.Mapping.of(entries, service.span()), context);
    }

    /** Docker keeps extension fields unchanged. Some stackctl extensions have several forms and are normalized. */
    private static Optional<Yaml.Entry> extension(Yaml.Entry entry, Context context) {
        if (context.dialect() == ComposeDialect.DOCKER_STACK) {
            return Optional.of(entry);
        }
        if (entry.key().name().equals(ScheduleExtension.KEY)) {
            return ScheduleExtension.apply(entry.value(), context)
                    .map(schedule -> new Yaml.Entry(entry.key(), schedule));
        }
        if (entry.key().name().equals(DockerSocketExtension.KEY)) {
            return DockerSocketExtension.apply(entry.value(), context)
                    .map(socket -> new Yaml.Entry(entry.key(), socket));
        }
        if (!entry.key().name().equals("x-pre-deploy")) {
            return Optional.of(entry);
        }
        Optional<Yaml> arguments = entry.value() instanceof Yaml.Mapping mapping
                ? context.reject(
                        mapping.span(),
                        Code.INVALID_COMMAND,
                        "`x-pre-deploy` must be a command",
                        "use a string such as `./migrate`, or a list of arguments")
                : Normalizers.command(entry.value(), context);
        return arguments.map(command -> new Yaml.Entry(entry.key(), command));
    }

    private static Optional<Yaml> build(Yaml value, Context context) {
        if (context.dialect().builds()) {
            return BuildNormalizer.apply(value, context);
        }
        if (value instanceof Yaml.Scalar scalar) {
            return Normalizers.text(scalar, context)
                    .map(text -> Yaml.Mapping.of(
                            List.of(new Yaml.Entry(new Yaml.Key("context", text.span()), text)), value.span()));
        }
        if (!(value instanceof Yaml.Mapping mapping)) {
            return Optional.empty();
        }
        // The whole section is reported as ignored, so its other keys need no warning.
        List<Yaml.Entry> known = mapping.entries().values().stream()
                .filter(entry -> BUILD_KEYS.contains(entry.key().name()))
                .toList();
        return BUILD.apply(Yaml.Mapping.of(known, mapping.span()), context);
    }

    private static final List<String> BUILD_KEYS =
            List.of("args", "cache_from", "context", "dockerfile", "extra_hosts", "labels", "network", "target");

    /** Parses file permissions; a string is read as octal. */
    static Optional<Yaml> mode(Yaml value, Context context) {
        if (value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text(var text)) {
            return text.matches("[0-7]{1,5}")
                    ? Optional.of(Yaml.Scalar.number(Integer.parseInt(text, OCTAL), value.span()))
                    : context.reject(value.span(), Code.INVALID_NUMBER, "invalid file mode", "for example, `0440`");
        }
        return Normalizers.count(value, context);
    }

    private static final int OCTAL = 8;

    /** Adds a normalizer for each {@link NumberOption}. */
    private static Map<String, ValueNormalizer> withNumberOptions(Map<String, ValueNormalizer> keys) {
        var all = new HashMap<>(keys);
        for (var option : NumberOption.values()) {
            all.put(option.key(), (value, context) -> number(option, value, context));
        }
        return Map.copyOf(all);
    }

    private static Optional<Yaml> number(NumberOption option, Yaml value, Context context) {
        var key = "`" + option.key() + "`";
        if (context.dialect() == ComposeDialect.DOCKER_STACK) {
            context.warn(value.span(), Code.IGNORED_KEY, key + " is not passed to the container", "it is ignored");
            return Optional.empty();
        }
        // The schema allows some of these numbers to be quoted.
        var text = Normalizers.textOrEmpty(value);
        boolean quoted = value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text;
        if (quoted && !text.matches("-?[0-9]{1,18}")) {
            return context.reject(value.span(), Code.INVALID_NUMBER, key + " is not a number", "use an integer");
        }
        return Normalizers.number(quoted ? Yaml.Scalar.number(Long.parseLong(text), value.span()) : value, context)
                .flatMap(number -> option.problem(Long.parseLong(Normalizers.textOrEmpty(number)))
                        .map(problem -> context.reject(
                                value.span(), Code.INVALID_NUMBER, key + " is out of range", "it " + problem))
                        .orElse(Optional.of(number)));
    }

    private static Optional<Yaml> healthcheckTest(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar)) {
            return Normalizers.texts(value, context);
        }
        return Optional.of(new Yaml.Sequence(
                List.of(
                        Yaml.Scalar.text("CMD-SHELL", value.span()),
                        Yaml.Scalar.text(Normalizers.textOrEmpty(scalar), value.span())),
                value.span()));
    }

    static Optional<Yaml> fileReference(Yaml value, Context context) {
        if (value instanceof Yaml.Scalar scalar) {
            return Normalizers.text(scalar, context)
                    .map(text -> Yaml.Mapping.of(
                            List.of(new Yaml.Entry(new Yaml.Key("source", text.span()), text)), value.span()));
        }
        return FILE_REFERENCE.apply(value, context);
    }

    private static Optional<Yaml> networks(Yaml value, Context context) {
        List<Yaml.Entry> networks = new ArrayList<>();
        switch (value) {
            case Yaml.Sequence sequence ->
                sequence.items()
                        .forEach(item -> networks.add(new Yaml.Entry(
                                new Yaml.Key(Normalizers.textOrEmpty(item), item.span()), nullValue(item))));
            case Yaml.Mapping mapping ->
                mapping.entries()
                        .values()
                        .forEach(entry -> networks.add(new Yaml.Entry(
                                entry.key(),
                                ATTACHMENT.apply(entry.value(), context).orElse(nullValue(entry.value())))));
            case Yaml.Scalar _ -> {} // already rejected by the schema
        }
        return networks.isEmpty() ? Optional.empty() : Optional.of(Yaml.Mapping.of(networks, value.span()));
    }

    /** Drops a key that is resolved before the files are merged. */
    private static Optional<Yaml> omit(Yaml value, Context context) {
        return Optional.empty();
    }

    private static Yaml nullValue(Yaml origin) {
        return new Yaml.Scalar(new ScalarValue.Null(), origin.span(), Optional.empty());
    }

    private static Optional<Yaml> ulimits(Yaml value, Context context) {
        if (!(value instanceof Yaml.Mapping mapping)) {
            return Optional.empty();
        }
        ValueNormalizer softAndHard =
                Normalizers.mapping(Map.of("hard", Normalizers::number, "soft", Normalizers::number));
        List<Yaml.Entry> limits = new ArrayList<>();
        mapping.entries().values().forEach(entry -> {
            ValueNormalizer normalizer =
                    entry.value() instanceof Yaml.Mapping ? softAndHard : ServiceNormalizer::ulimit;
            normalizer.apply(entry.value(), context).ifPresent(limit -> limits.add(new Yaml.Entry(entry.key(), limit)));
        });
        return limits.isEmpty() ? Optional.empty() : Optional.of(Yaml.Mapping.of(limits, value.span()));
    }

    /**
     * Parses a single value for both the soft and hard limits. Under the rules of {@code docker stack}, a
     * floating-point value such as {@code 1e3} is rejected.
     */
    private static Optional<Yaml> ulimit(Yaml value, Context context) {
        boolean real = value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Real;
        return real && context.dialect() == ComposeDialect.DOCKER_STACK
                ? context.reject(value.span(), Code.WRONG_TYPE, "a ulimit must be an integer", "use digits only")
                : Normalizers.number(value, context);
    }
}
