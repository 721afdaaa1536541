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
final class ServiceForms {
    private static final Form BUILD = Forms.group(Map.ofEntries(
            entry("args", EnvironmentForm::unresolved),
            entry("cache_from", Forms::texts),
            entry("context", Forms::text),
            entry("dockerfile", Forms::text),
            entry("extra_hosts", HostsForm::apply),
            entry("labels", Forms::pairs),
            entry("network", Forms::text),
            entry("target", Forms::text)));

    private static final Form HEALTHCHECK = Forms.mapping(Map.of(
            "disable", Forms::flag,
            "interval", Forms::duration,
            "retries", Forms::count,
            "start_interval", Forms::duration,
            "start_period", Forms::duration,
            "test", ServiceForms::test,
            "timeout", Forms::duration));

    private static final Form CREDENTIAL_SPEC =
            Forms.group(Map.of("config", Forms::text, "file", Forms::text, "registry", Forms::text));

    private static final Form LOGGING = Forms.mapping(Map.of("driver", Forms::text, "options", Forms::pairs));

    private static final Form FILE_REFERENCE = Forms.mapping(Map.of(
            "source", Forms::text,
            "target", Forms::text,
            "uid", Forms::text,
            "gid", Forms::text,
            "mode", ServiceForms::mode));

    private static final Form ATTACHMENT = Forms.mapping(Map.of(
            "aliases", Forms::texts,
            "driver_opts", Forms::pairs,
            "ipv4_address", Forms::text,
            "ipv6_address", Forms::text));

    private static final Map<String, Form> KEYS = withOptions(Map.ofEntries(
            entry("annotations", Forms::pairs),
            entry("attach", Forms::asIs),
            entry("blkio_config", Forms::asIs),
            entry("build", ServiceForms::build),
            entry("cap_add", Forms::texts),
            entry("cap_drop", Forms::texts),
            entry("cgroup", Forms::text),
            entry("cgroup_parent", Forms::text),
            entry("cgroupns_mode", Forms::text),
            entry("command", Forms::command),
            entry("configs", Forms.list(ServiceForms::fileReference)),
            entry("container_name", Forms::text),
            entry("cpu_count", Forms::asIs),
            entry("cpu_percent", Forms::asIs),
            entry("cpu_period", Forms::asIs),
            entry("cpu_rt_period", Forms::asIs),
            entry("cpu_rt_runtime", Forms::asIs),
            entry("cpus", Forms::asIs),
            entry("credential_spec", CREDENTIAL_SPEC),
            entry("depends_on", DependencyForm::apply),
            entry("deploy", DeployForms.DEPLOY),
            entry("develop", Forms::asIs),
            entry("device_cgroup_rules", Forms::texts),
            entry("devices", Devices::form),
            entry("dns", Forms::texts),
            entry("dns_opt", Forms::texts),
            entry("dns_search", Forms::texts),
            entry("domainname", Forms::text),
            entry("entrypoint", Forms::command),
            entry("env_file", EnvironmentForm::files),
            entry("environment", EnvironmentForm::unresolved),
            entry("expose", Forms::texts),
            entry("extends", ServiceForms::omit),
            entry("external_links", Forms::texts),
            entry("extra_hosts", HostsForm::apply),
            entry("gpus", Forms::asIs),
            entry("group_add", Forms::texts),
            entry("healthcheck", HEALTHCHECK),
            entry("hostname", Forms::text),
            entry("image", Forms::text),
            entry("init", Forms::asIs),
            entry("ipc", Forms::text),
            entry("isolation", Forms::text),
            entry("label_file", Forms::texts),
            entry("labels", Forms::pairs),
            entry("links", Forms::texts),
            entry("logging", LOGGING),
            entry("mac_address", Forms::text),
            entry("mem_limit", Forms::asIs),
            entry("mem_reservation", Forms::asIs),
            entry("models", Forms::asIs),
            entry("network_mode", Forms::text),
            entry("networks", ServiceForms::networks),
            entry("oom_kill_disable", Forms::asIs),
            entry("pid", Forms::text),
            entry("pids_limit", Forms::asIs),
            entry("platform", Forms::text),
            entry("ports", PortForms::apply),
            entry("post_start", Forms::asIs),
            entry("pre_stop", Forms::asIs),
            entry("privileged", Forms::flag),
            entry("profiles", Forms::texts),
            entry("provider", Forms::asIs),
            entry("pull_policy", Forms::text),
            entry("pull_refresh_after", Forms::text),
            entry("read_only", Forms::flag),
            entry("restart", Forms::text),
            entry("runtime", Forms::text),
            entry("scale", Forms::asIs),
            entry("secrets", Forms.list(ServiceForms::fileReference)),
            entry("security_opt", Forms::texts),
            entry("shm_size", Forms::text),
            entry("stdin_open", Forms::flag),
            entry("stop_grace_period", Forms::duration),
            entry("stop_signal", Forms::text),
            entry("storage_opt", Forms::pairs),
            entry("sysctls", Forms::pairs),
            entry("tmpfs", Forms::texts),
            entry("tty", Forms::flag),
            entry("ulimits", ServiceForms::ulimits),
            entry("use_api_socket", Forms::asIs),
            entry("user", Forms::text),
            entry("userns_mode", Forms::text),
            entry("uts", Forms::text),
            entry("volumes", Forms.list(MountForms::apply)),
            entry("working_dir", Forms::text)));

    private static final Map<String, Form> PROJECT_KEYS = ProjectForms.overlay(KEYS);

    private ServiceForms() {}

    static Yaml.Mapping apply(Yaml.Mapping service, Context context) {
        // A project's env files are read after merging.
        Yaml.Mapping known = context.reading() == Reading.PROJECT
                ? Forms.apply(service, PROJECT_KEYS, context)
                : EnvironmentForm.resolve(Forms.apply(service, KEYS, context), context);
        List<Yaml.Entry> entries = new ArrayList<>(known.entries().values());
        service.entries().values().stream()
                .filter(entry -> entry.key().name().startsWith("x-"))
                .forEach(entry -> extension(entry, context).ifPresent(entries::add));
        return LimitAliases.apply(Yaml.Mapping.of(entries, service.span()), context);
    }

    /** Docker keeps extension fields unchanged. Some stackctl extensions have several forms and are normalized. */
    private static Optional<Yaml.Entry> extension(Yaml.Entry entry, Context context) {
        if (context.reading() == Reading.PEER) {
            return Optional.of(entry);
        }
        if (entry.key().name().equals(ScheduleForm.KEY)) {
            return ScheduleForm.apply(entry.value(), context).map(schedule -> new Yaml.Entry(entry.key(), schedule));
        }
        if (entry.key().name().equals(DockerSocketForm.KEY)) {
            return DockerSocketForm.apply(entry.value(), context).map(socket -> new Yaml.Entry(entry.key(), socket));
        }
        if (!entry.key().name().equals("x-pre-deploy")) {
            return Optional.of(entry);
        }
        Optional<Yaml> arguments = entry.value() instanceof Yaml.Mapping mapping
                ? context.refuse(
                        mapping.span(),
                        Code.INVALID_COMMAND,
                        "`x-pre-deploy` must be a command",
                        "use a string such as `./migrate`, or a list of arguments")
                : Forms.command(entry.value(), context);
        return arguments.map(command -> new Yaml.Entry(entry.key(), command));
    }

    private static Optional<Yaml> build(Yaml value, Context context) {
        if (context.reading().builds()) {
            return BuildForm.apply(value, context);
        }
        if (value instanceof Yaml.Scalar scalar) {
            return Forms.text(scalar, context)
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
                    : context.refuse(value.span(), Code.INVALID_NUMBER, "invalid file mode", "for example, `0440`");
        }
        return Forms.count(value, context);
    }

    private static final int OCTAL = 8;

    /** Adds a normalizer for each {@link NumberOption}. */
    private static Map<String, Form> withOptions(Map<String, Form> keys) {
        var all = new HashMap<>(keys);
        for (var option : NumberOption.values()) {
            all.put(option.key(), (value, context) -> number(option, value, context));
        }
        return Map.copyOf(all);
    }

    private static Optional<Yaml> number(NumberOption option, Yaml value, Context context) {
        var key = "`" + option.key() + "`";
        if (context.reading() == Reading.PEER) {
            context.warn(value.span(), Code.IGNORED_KEY, key + " is not passed to the container", "it is ignored");
            return Optional.empty();
        }
        // The schema allows some of these numbers to be quoted.
        var text = Forms.textOrEmpty(value);
        boolean quoted = value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Text;
        if (quoted && !text.matches("-?[0-9]{1,18}")) {
            return context.refuse(value.span(), Code.INVALID_NUMBER, key + " is not a number", "use an integer");
        }
        return Forms.number(quoted ? Yaml.Scalar.number(Long.parseLong(text), value.span()) : value, context)
                .flatMap(number -> option.problem(Long.parseLong(Forms.textOrEmpty(number)))
                        .map(problem -> context.refuse(
                                value.span(), Code.INVALID_NUMBER, key + " is out of range", "it " + problem))
                        .orElse(Optional.of(number)));
    }

    private static Optional<Yaml> test(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar)) {
            return Forms.texts(value, context);
        }
        return Optional.of(new Yaml.Sequence(
                List.of(
                        Yaml.Scalar.text("CMD-SHELL", value.span()),
                        Yaml.Scalar.text(Forms.textOrEmpty(scalar), value.span())),
                value.span()));
    }

    static Optional<Yaml> fileReference(Yaml value, Context context) {
        if (value instanceof Yaml.Scalar scalar) {
            return Forms.text(scalar, context)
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
                        .forEach(item -> networks.add(
                                new Yaml.Entry(new Yaml.Key(Forms.textOrEmpty(item), item.span()), nullValue(item))));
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
        Form softAndHard = Forms.mapping(Map.of("hard", Forms::number, "soft", Forms::number));
        List<Yaml.Entry> limits = new ArrayList<>();
        mapping.entries().values().forEach(entry -> {
            Form form = entry.value() instanceof Yaml.Mapping ? softAndHard : ServiceForms::ulimit;
            form.apply(entry.value(), context).ifPresent(limit -> limits.add(new Yaml.Entry(entry.key(), limit)));
        });
        return limits.isEmpty() ? Optional.empty() : Optional.of(Yaml.Mapping.of(limits, value.span()));
    }

    /** Parses a single value for both the soft and hard limits. Docker rejects {@code 1e3} here. */
    private static Optional<Yaml> ulimit(Yaml value, Context context) {
        boolean real = value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Real;
        return real && context.reading() == Reading.PEER
                ? context.refuse(value.span(), Code.WRONG_TYPE, "a ulimit must be an integer", "use digits only")
                : Forms.number(value, context);
    }
}
