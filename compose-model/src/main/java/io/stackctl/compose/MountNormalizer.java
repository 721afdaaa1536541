package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Normalizes a service volume to long syntax and makes host paths absolute. */
final class MountNormalizer {
    private static final String CREATE_HOST_PATH = "create_host_path";
    /** These tune Docker Desktop, and no engine on Linux does anything with them. */
    private static final List<String> CONSISTENCY_OPTIONS = List.of("cached", "consistent", "delegated");

    private static final ValueNormalizer LONG_SYNTAX = Normalizers.mapping(Map.ofEntries(
            Map.entry("type", Normalizers::text),
            Map.entry("source", Normalizers::text),
            Map.entry("target", Normalizers::text),
            Map.entry("read_only", Normalizers::flag),
            Map.entry("consistency", Normalizers::text),
            Map.entry(
                    "bind",
                    Normalizers.mapping(Map.of(
                            "propagation",
                            Normalizers::text,
                            "selinux",
                            (value, context) ->
                                    Optional.of(value).filter(_ -> context.dialect() == ComposeDialect.PROJECT),
                            CREATE_HOST_PATH,
                            Normalizers.stackctlOnly(MountNormalizer::createHostPath)))),
            Map.entry(BackupExtension.KEY, Normalizers.stackctlOnly((value, _) -> Optional.of(value))),
            Map.entry(ConcurrentExtension.KEY, Normalizers.stackctlOnly((value, _) -> Optional.of(value))),
            Map.entry("x-bind", Normalizers::text),
            Map.entry("x-owner", MountNormalizer::owner),
            Map.entry(
                    "volume",
                    Normalizers.mapping(Map.of(
                            "nocopy",
                            Normalizers::flag,
                            "subpath",
                            Normalizers::text,
                            "labels",
                            Normalizers.stackctlOnly(Normalizers::pairs)))),
            Map.entry(
                    "tmpfs",
                    Normalizers.mapping(Map.of(
                            "size", Normalizers::bytes, "mode", Normalizers.stackctlOnly(ServiceNormalizer::mode))))));

    private static final Pattern MISSPELLED_READ_ONLY = Pattern.compile("(?i)\\s*(r[o0]?|read[-_]?only)\\s*");

    private MountNormalizer() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        Optional<Yaml> mount =
                value instanceof Yaml.Scalar scalar ? shortForm(scalar, context) : LONG_SYNTAX.apply(value, context);
        mount.flatMap(ValueReader::asMapping)
                .map(ValueReader::of)
                .filter(reader -> reader.text("type").equals(Optional.of("bind")))
                .flatMap(reader -> reader.located("source"))
                .ifPresent(source -> BindWarnings.check(source.value(), source.span(), context));
        return mount.flatMap(ValueReader::asMapping).flatMap(mapping -> withAbsoluteSource(mapping, context));
    }

    private static Optional<Yaml> shortForm(Yaml.Scalar scalar, Context context) {
        Span span = scalar.span();
        return switch (VolumeSyntax.parse(scalar.value().print())) {
            case VolumeSyntax.Invalid(var reason) ->
                context.reject(span, Code.INVALID_VOLUME, "invalid volume: " + reason, hint(scalar));
            case VolumeSyntax.Parsed parsed -> {
                Optional<String> selinux = parsed.ignored().stream()
                        .filter(option -> option.equalsIgnoreCase("z") && context.dialect() == ComposeDialect.PROJECT)
                        .findFirst();
                parsed.ignored().stream()
                        .filter(option -> !selinux.equals(Optional.of(option)) && !CONSISTENCY_OPTIONS.contains(option))
                        .forEach(option -> reportIgnoredOption(option, parsed.readOnly(), span, context));
                Yaml.Mapping mount = longForm(parsed, span);
                if (selinux.isPresent() && parsed.bind()) {
                    mount = Trees.put(mount, List.of("bind", "selinux"), Yaml.Scalar.text(selinux.get(), span));
                }
                yield Optional.of(
                        parsed.bind() && context.dialect() == ComposeDialect.PROJECT
                                ? withCreateHostPath(mount)
                                : mount);
            }
        };
    }

    private static String hint(Yaml.Scalar scalar) {
        return scalar.template()
                .map(template -> "`" + template + "` becomes `" + scalar.value().print() + "`")
                .orElse("write source:target:options");
    }

    /**
     * In a project, keeps an explicit {@code false} instead of omitting it, because {@code create_host_path} can
     * default to true there.
     */
    private static Optional<Yaml> createHostPath(Yaml value, Context context) {
        return context.dialect() == ComposeDialect.PROJECT ? Optional.of(value) : Normalizers.flag(value, context);
    }

    private static Optional<Yaml> owner(Yaml value, Context context) {
        return Normalizers.textOrEmpty(value).matches("[0-9]{1,9}(:[0-9]{1,9})?")
                ? Normalizers.text(value, context)
                : context.reject(
                        value.span(),
                        Code.INVALID_VALUE,
                        "`x-owner` must be a numeric user ID, with an optional group ID",
                        "for example, `\"1000:1000\"`");
    }

    /** Makes {@code create_host_path} default to true. */
    private static Yaml.Mapping withCreateHostPath(Yaml.Mapping mount) {
        Yaml.Mapping bind = mount.get("bind")
                .flatMap(ValueReader::asMapping)
                .orElseGet(() -> Yaml.Mapping.of(List.of(), mount.span()));
        return bind.get(CREATE_HOST_PATH).isPresent()
                ? mount
                : mount.with("bind", bind.with(CREATE_HOST_PATH, Yaml.Scalar.bool(true, mount.span())));
    }

    private static Yaml.Mapping longForm(VolumeSyntax.Parsed parsed, Span span) {
        List<Yaml.Entry> entries = new ArrayList<>();
        entries.add(entry("type", Yaml.Scalar.text(parsed.bind() ? "bind" : "volume", span)));
        parsed.source().ifPresent(source -> entries.add(entry("source", Yaml.Scalar.text(source, span))));
        entries.add(entry("target", Yaml.Scalar.text(parsed.target(), span)));
        if (parsed.readOnly()) {
            entries.add(entry("read_only", Yaml.Scalar.bool(true, span)));
        }
        if (parsed.noCopy()) {
            Yaml noCopy = Yaml.Scalar.bool(true, span);
            entries.add(entry("volume", Yaml.Mapping.of(List.of(entry("nocopy", noCopy)), span)));
        }
        parsed.propagation().ifPresent(propagation -> {
            Yaml text = Yaml.Scalar.text(propagation, span);
            entries.add(entry("bind", Yaml.Mapping.of(List.of(entry("propagation", text)), span)));
        });
        return Yaml.Mapping.of(entries, span);
    }

    private static void reportIgnoredOption(String option, boolean readOnly, Span span, Context context) {
        String message = "volume option `" + option + "` is not supported";
        if (!readOnly && MISSPELLED_READ_ONLY.matcher(option).matches()) {
            context.reportMistake(span, Code.INVALID_VOLUME, message, "write `ro` to make the mount read-only");
        } else {
            context.warn(
                    span,
                    Code.IGNORED_KEY,
                    message,
                    option.equalsIgnoreCase("z")
                            ? "deploy with `--project` to relabel the source for SELinux, or remove the option"
                            : "correct or remove it");
        }
    }

    private static Optional<Yaml> withAbsoluteSource(Yaml.Mapping mount, Context context) {
        ValueReader reader = ValueReader.of(mount);
        if (!reader.text("type").orElse("").equals("bind")) {
            return Optional.of(mount);
        }
        Optional<String> source = reader.text("source");
        if (source.isEmpty()) {
            return context.reject(
                    mount.span(),
                    Code.INVALID_VOLUME,
                    "a bind mount needs a source",
                    "add `source: /path/on/the/node`");
        }
        Span span = reader.valueSpan("source");
        String path = expandHome(source.get(), span, context);
        boolean absolute = PathNames.isAbsolute(path) || PathNames.isAbsoluteOnWindows(path);
        String resolved = absolute ? path : context.absolute(path);
        if (context.dialect() != ComposeDialect.PROJECT) {
            return Optional.of(mount.with("source", Yaml.Scalar.text(resolved, span)));
        }
        // Keep the original source: only the path as written shows whether it refers to the project's files or to a
        // path on the node.
        Yaml.Mapping bind = mount.with("source", new Yaml.Scalar(new ScalarValue.Text(resolved), span, source));
        return Optional.of(absolute ? bind : withCreateHostPath(bind));
    }

    private static String expandHome(String path, Span span, Context context) {
        if (!path.startsWith("~")) {
            return path;
        }
        Optional<String> home = context.environment().get("HOME");
        if (home.isEmpty()) {
            context.reportMistake(
                    span, Code.MISSING_HOME, "cannot expand `~`: HOME is not set", "use an absolute path, or set HOME");
        }
        return home.map(directory -> directory + path.substring(1)).orElse(path);
    }

    private static Yaml.Entry entry(String key, Yaml value) {
        return new Yaml.Entry(new Yaml.Key(key, value.span()), value);
    }
}
