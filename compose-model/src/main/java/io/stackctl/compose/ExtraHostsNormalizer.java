package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Normalizes {@code extra_hosts} to a list of {@code name:address}. A mapping is sorted; a list keeps its order. */
final class ExtraHostsNormalizer {
    private ExtraHostsNormalizer() {}

    static Optional<Yaml> apply(Yaml value, Context context) {
        List<Yaml> hosts = new ArrayList<>();
        switch (value) {
            case Yaml.Mapping mapping -> {
                mapping.entries()
                        .values()
                        .forEach(entry -> address(entry.value(), context)
                                .ifPresent(address -> hosts.add(host(entry.key().name(), address, entry.value()))));
                hosts.sort(Comparator.comparing(Normalizers::textOrEmpty));
            }
            case Yaml.Sequence sequence -> sequence.items().forEach(item -> fromText(item, hosts, context));
            case Yaml.Scalar _ -> {} // already rejected by the schema
        }
        return hosts.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(hosts, value.span()));
    }

    /**
     * Returns the address as text. Under the rules of {@code docker stack} ({@link ComposeDialect#DOCKER_STACK}), reproduces its
     * quirks: a key without a value is skipped, and a number becomes Go's formatting error, such as {@code %!s(int=1)}.
     */
    private static Optional<String> address(Yaml value, Context context) {
        if (context.dialect() != ComposeDialect.DOCKER_STACK) {
            return Optional.of(Normalizers.textOrEmpty(value));
        }
        return Normalizers.scalarText(value).map(text -> switch (((Yaml.Scalar) value).value()) {
            case ScalarValue.Int _ -> "%!s(int=" + text + ")";
            case ScalarValue.Real _ -> "%!s(float64=" + text + ")";
            case ScalarValue.Null _, ScalarValue.Bool _, ScalarValue.Timestamp _, ScalarValue.Text _ -> text;
        });
    }

    private static void fromText(Yaml item, List<Yaml> hosts, Context context) {
        String text = Normalizers.textOrEmpty(item);
        int separator = text.indexOf('=') >= 0 ? text.indexOf('=') : text.indexOf(':');
        if (separator < 0) {
            context.warn(item.span(), Code.IGNORED_KEY, "this host has no address", "write `name:address`");
        } else {
            hosts.add(host(text.substring(0, separator), text.substring(separator + 1), item));
        }
    }

    private static Yaml host(String name, String address, Yaml origin) {
        boolean brackets = address.length() > 2 && address.startsWith("[") && address.endsWith("]");
        String bare = brackets ? address.substring(1, address.length() - 1) : address;
        return Yaml.Scalar.text(name + ":" + bare, origin.span());
    }
}
