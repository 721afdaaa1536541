package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Normalizes {@code ports} to long syntax. */
final class PortNormalizer {
    /** The key for how long connections are held while no task is serving. */
    static final String PARK = "x-park";

    /** The key for how connections are forwarded to tasks, and its subkey for the PROXY protocol. */
    static final String PUBLISH = "x-publish";

    static final String PROXY_PROTOCOL = "proxy_protocol";

    private static final ValueNormalizer LONG_SYNTAX = Normalizers.mapping(Map.of(
            "app_protocol",
            new Normalizers.ProjectOnly(Normalizers::text),
            "name",
            new Normalizers.ProjectOnly(Normalizers::text),
            "host_ip",
            PortNormalizer::hostAddress,
            "mode",
            Normalizers::text,
            "protocol",
            Normalizers::text,
            "published",
            PortNormalizer::published,
            "target",
            Normalizers::nonZeroNumber,
            PARK,
            Normalizers::duration,
            PUBLISH,
            Normalizers.nonEmptyMapping(Map.of(PROXY_PROTOCOL, Normalizers::text))));

    /** The key of the address to listen on. */
    static final String HOST_IP = "host_ip";

    private static final Pattern EMPTY_ADDRESS = Pattern.compile("(\\[])?:[^:]*+:[^:]*+");

    /** A variable at the start of an address, unless it has an empty default or an alternative, which are deliberate. */
    private static final Pattern LEADING_VARIABLE = Pattern.compile("\\[?\\$(?:(\\w++)|\\{(\\w++)(?!:?(?:-}|\\+)))");

    private PortNormalizer() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        List<Yaml> ports = new ArrayList<>();
        if (value instanceof Yaml.Sequence sequence) {
            for (Yaml item : sequence.items()) {
                if (item instanceof Yaml.Scalar scalar) {
                    ports.addAll(shortForm(scalar, context));
                } else {
                    LONG_SYNTAX.apply(item, context).ifPresent(ports::add);
                }
            }
        }
        return ports.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(ports, value.span()));
    }

    private static List<Yaml> shortForm(Yaml.Scalar scalar, Context context) {
        if (scalar.value() instanceof ScalarValue.Real) {
            context.reject(
                    scalar.span(),
                    Code.INVALID_PORT,
                    "a port must be an integer",
                    "use an integer, or a quoted string such as \"8080:80\"");
            return List.of();
        }
        if (!(PortSyntax.parse(scalar.value().print()) instanceof PortSyntax.Parsed(var ports))) {
            return List.of(); // already rejected by the schema's format check
        }
        if (EMPTY_ADDRESS.matcher(scalar.value().print()).matches()) {
            checkEmptyAddress(scalar, context);
        }
        return ports.stream().map(port -> longForm(port, scalar, context)).toList();
    }

    private static Optional<Yaml> hostAddress(Yaml value, Context context) {
        if (value instanceof Yaml.Scalar scalar && scalar.value().print().isEmpty()) {
            checkEmptyAddress(scalar, context);
        }
        return Normalizers.text(value, context);
    }

    /** An empty address means all addresses, so a variable without a value would make a private port public. */
    private static void checkEmptyAddress(Yaml.Scalar scalar, Context context) {
        scalar.template()
                .filter(_ -> context.dialect() != ComposeDialect.DOCKER_STACK)
                .map(LEADING_VARIABLE::matcher)
                .filter(Matcher::lookingAt)
                .map(match -> Objects.requireNonNullElse(match.group(1), match.group(2)))
                .ifPresent(name -> context.reject(
                        scalar.span(),
                        Code.INVALID_PORT,
                        "variable `" + name + "` has no value, so this port would be published on all addresses",
                        "set the variable, or give it a default: `${" + name + ":-127.0.0.1}`, or `${" + name
                                + ":-0.0.0.0}` for all addresses"));
    }

    /** Accepts a number or, as the Compose Specification allows, a numeric string. */
    private static Optional<Yaml> published(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar) || !(scalar.value() instanceof ScalarValue.Text(var text))) {
            return Normalizers.nonZeroNumber(value, context);
        }
        if (context.dialect() == ComposeDialect.PROJECT && text.matches("([0-9]{1,5}-[0-9]{1,5})?")) {
            // Compose publishes any one free port of a range, so use the first. An empty string means any port, so let
            // the cluster assign one.
            return Optional.of(text.split("-", -1)[0])
                    .filter(first -> !first.isEmpty())
                    .map(first -> Yaml.Scalar.number(Integer.parseInt(first), value.span()));
        }
        if (!text.matches("[0-9]{1,5}")) {
            return context.reject(
                    value.span(),
                    Code.INVALID_PORT,
                    "`" + text + "` is not a valid port",
                    "for a range, use the short syntax `published:target`");
        }
        return Optional.of(Integer.parseInt(text))
                .filter(number -> number != 0)
                .map(number -> Yaml.Scalar.number(number, value.span()));
    }

    private static Yaml longForm(PortSyntax.Port port, Yaml origin, Context context) {
        List<Yaml.Entry> entries = new ArrayList<>();
        entries.add(entry("mode", Yaml.Scalar.text("ingress", origin.span())));
        if (port.target() != 0) {
            entries.add(entry("target", Yaml.Scalar.number(port.target(), origin.span())));
        }
        if (port.published() != 0) {
            entries.add(entry("published", Yaml.Scalar.number(port.published(), origin.span())));
        }
        entries.add(entry("protocol", Yaml.Scalar.text(port.protocol(), origin.span())));
        port.address().filter(address -> !address.equals("0.0.0.0")).ifPresent(address -> {
            if (context.dialect() != ComposeDialect.DOCKER_STACK) {
                entries.add(entry(HOST_IP, Yaml.Scalar.text(address, origin.span())));
            } else {
                context.warn(
                        origin.span(),
                        Code.IGNORED_KEY,
                        "the address `" + address + "` has no effect",
                        "the port is published on all addresses");
            }
        });
        return Yaml.Mapping.of(entries, origin.span());
    }

    private static Yaml.Entry entry(String key, Yaml value) {
        return new Yaml.Entry(new Yaml.Key(key, value.span()), value);
    }
}
