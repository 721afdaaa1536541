package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/** Normalizers for scalars, lists and mappings, from which the normalizers for sections are built. */
final class Normalizers {
    private static final BigInteger MAX_INTEGER = BigInteger.valueOf(Long.MAX_VALUE);

    private Normalizers() {}

    /** A string; omitted if empty. */
    static Optional<Yaml> text(Yaml value, Context context) {
        return scalarText(value).filter(text -> !text.isEmpty()).map(text -> Yaml.Scalar.text(text, value.span()));
    }

    /** A boolean; omitted if {@code false}, except in a project, where it overrides an earlier file. */
    static Optional<Yaml> flag(Yaml value, Context context) {
        return Optional.of(value)
                .filter(candidate -> ValueReader.isTrue(candidate) || context.dialect() == ComposeDialect.PROJECT);
    }

    /** Any value, unchanged, including {@code false} and 0. */
    static Optional<Yaml> asIs(Yaml value, Context context) {
        return Optional.of(value);
    }

    /** A non-negative integer; 0 is kept. */
    static Optional<Yaml> count(Yaml value, Context context) {
        return integer(value, context)
                .filter(number -> {
                    if (number.signum() < 0) {
                        context.reject(
                                value.span(), Code.INVALID_NUMBER, "the value must not be negative", "use 0 or more");
                    }
                    return number.signum() >= 0;
                })
                .map(number -> Yaml.Scalar.number(number.longValue(), value.span()));
    }

    /** An integer; omitted if 0. */
    static Optional<Yaml> nonZeroNumber(Yaml value, Context context) {
        return integer(value, context)
                .filter(number -> number.signum() != 0)
                .map(number -> Yaml.Scalar.number(number.longValue(), value.span()));
    }

    /** An integer; 0 is kept. */
    static Optional<Yaml> number(Yaml value, Context context) {
        return integer(value, context).map(number -> Yaml.Scalar.number(number.longValue(), value.span()));
    }

    /** A number; omitted if 0. */
    static Optional<Yaml> ratio(Yaml value, Context context) {
        return rejectIfDate(value, context)
                ? Optional.empty()
                : Optional.of(value).filter(candidate -> !textOrEmpty(candidate).equals("0"));
    }

    /** A duration in Go's format; zero is kept. */
    static Optional<Yaml> duration(Yaml value, Context context) {
        return GoDurations.parse(textOrEmpty(value))
                .map(duration -> Yaml.Scalar.text(GoDurations.print(duration), value.span()));
    }

    /** A duration; omitted if zero. */
    static Optional<Yaml> nonZeroDuration(Yaml value, Context context) {
        return GoDurations.parse(textOrEmpty(value))
                .filter(duration -> !duration.equals(Duration.ZERO))
                .map(duration -> Yaml.Scalar.text(GoDurations.print(duration), value.span()));
    }

    /** A size, as a string of the byte count; omitted if zero. */
    static Optional<Yaml> size(Yaml value, Context context) {
        String text = textOrEmpty(value);
        OptionalLong bytes =
                context.dialect() == ComposeDialect.DOCKER_STACK ? Sizes.parseLikeDocker(text) : Sizes.parse(text);
        if (bytes.isEmpty()) {
            return context.reject(
                    value.span(), Code.INVALID_SIZE, "invalid size", "for example, `64M`, `1.5G` or `4096`");
        }
        return bytes.getAsLong() == 0
                ? Optional.empty()
                : Optional.of(Yaml.Scalar.text(Long.toString(bytes.getAsLong()), value.span()));
    }

    /** A size, as a number of bytes; omitted if zero. */
    static Optional<Yaml> bytes(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar) || !(scalar.value() instanceof ScalarValue.Text)) {
            return nonZeroNumber(value, context);
        }
        return size(value, context).map(bytes -> Yaml.Scalar.number(Long.parseLong(textOrEmpty(bytes)), value.span()));
    }

    /** Wraps the normalizer of a key that is supported only for {@link ComposeDialect#PROJECT}. */
    record ProjectOnly(ValueNormalizer normalizer) implements ValueNormalizer {
        @Override
        public Optional<Yaml> apply(Yaml value, Context context) {
            return normalizer.apply(value, context);
        }
    }

    /** Wraps the normalizer of a key that Docker silently drops. */
    static ValueNormalizer stackctlOnly(ValueNormalizer normalizer) {
        return (value, context) -> {
            if (context.dialect() != ComposeDialect.DOCKER_STACK) {
                return normalizer.apply(value, context);
            }
            context.warn(
                    value.span(),
                    Code.IGNORED_KEY,
                    "this value is not supported here",
                    "remove it, or deploy without `--compat`");
            return Optional.empty();
        };
    }

    /** A string or a list of strings; numbers are converted to strings. */
    static Optional<Yaml> texts(Yaml value, Context context) {
        List<Yaml> items = switch (value) {
            case Yaml.Sequence sequence -> sequence.items();
            case Yaml.Scalar scalar -> List.<Yaml>of(scalar);
            case Yaml.Mapping _ -> List.<Yaml>of();
        };
        List<Yaml> texts = new ArrayList<>();
        items.forEach(item -> scalarText(item).ifPresent(text -> texts.add(Yaml.Scalar.text(text, item.span()))));
        return texts.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(texts, value.span()));
    }

    /** A command line, split with shell rules, or a list of arguments. */
    static Optional<Yaml> command(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar)) {
            return texts(value, context);
        }
        Optional<List<String>> words = ShellWords.split(textOrEmpty(scalar));
        if (words.isEmpty()) {
            return context.reject(
                    value.span(),
                    Code.INVALID_COMMAND,
                    "this command has an unclosed quote or a trailing `\\`",
                    "here");
        }
        List<Yaml> texts = new ArrayList<>();
        words.get().forEach(word -> texts.add(Yaml.Scalar.text(word, value.span())));
        return texts.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(texts, value.span()));
    }

    /** A mapping or a list of {@code k=v}; a key without a value maps to the empty string. */
    static Optional<Yaml> pairs(Yaml value, Context context) {
        SequencedMap<String, Yaml.Entry> pairs = new LinkedHashMap<>();
        switch (value) {
            case Yaml.Mapping mapping ->
                mapping.entries()
                        .values()
                        .forEach(entry -> put(
                                pairs,
                                entry.key(),
                                scalarText(entry.value()).orElse(""),
                                entry.value().span()));
            case Yaml.Sequence sequence ->
                sequence.items().forEach(item -> {
                    String text = textOrEmpty(item);
                    int separator = text.indexOf('=');
                    String key = separator < 0 ? text : text.substring(0, separator);
                    put(
                            pairs,
                            new Yaml.Key(key, item.span()),
                            separator < 0 ? "" : text.substring(separator + 1),
                            item.span());
                });
            case Yaml.Scalar _ -> {} // already rejected by the schema
        }
        return pairs.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Mapping(pairs, value.span()));
    }

    /** A mapping of known keys; kept even if empty. */
    static ValueNormalizer mapping(Map<String, ValueNormalizer> keys) {
        return (value, context) ->
                value instanceof Yaml.Mapping mapping ? Optional.of(apply(mapping, keys, context)) : Optional.empty();
    }

    /** A mapping of known keys; omitted if empty. */
    static ValueNormalizer nonEmptyMapping(Map<String, ValueNormalizer> keys) {
        return (value, context) -> value instanceof Yaml.Mapping mapping
                ? Optional.<Yaml>of(apply(mapping, keys, context)).filter(Normalizers::isNotEmpty)
                : Optional.empty();
    }

    /** A list whose items are normalized by {@code item}; omitted if empty. */
    static ValueNormalizer list(ValueNormalizer item) {
        return (value, context) -> {
            if (!(value instanceof Yaml.Sequence sequence)) {
                return Optional.empty();
            }
            List<Yaml> items = new ArrayList<>();
            sequence.items().forEach(element -> item.apply(element, context).ifPresent(items::add));
            return items.isEmpty() ? Optional.empty() : Optional.of(new Yaml.Sequence(items, sequence.span()));
        };
    }

    /** Normalizes the known keys and drops the others, with a warning unless they are extension fields. */
    static Yaml.Mapping apply(Yaml.Mapping mapping, Map<String, ValueNormalizer> keys, Context context) {
        List<Yaml.Entry> entries = new ArrayList<>();
        mapping.entries().forEach((key, entry) -> {
            ValueNormalizer normalizer = keys.get(key);
            if (normalizer != null
                    && (!(normalizer instanceof ProjectOnly) || context.dialect() == ComposeDialect.PROJECT)) {
                normalizer
                        .apply(entry.value(), context)
                        .ifPresent(value -> entries.add(new Yaml.Entry(entry.key(), value)));
            } else if (!key.startsWith("x-")) {
                context.warn(
                        entry.key().span(),
                        Code.IGNORED_KEY,
                        "`" + key + "` is not supported here",
                        "it is ignored; remove it");
            }
        });
        return Yaml.Mapping.of(entries, mapping.span());
    }

    static boolean isNotEmpty(Yaml value) {
        return !(value instanceof Yaml.Mapping mapping) || !mapping.entries().isEmpty();
    }

    /** Returns the value as a string, or empty for null and collections. */
    static Optional<String> scalarText(Yaml value) {
        return value instanceof Yaml.Scalar scalar && !scalar.isNull()
                ? Optional.of(scalar.value().print())
                : Optional.empty();
    }

    static String textOrEmpty(Yaml value) {
        return scalarText(value).orElse("");
    }

    static Optional<BigInteger> integer(Yaml value, Context context) {
        if (!(value instanceof Yaml.Scalar scalar) || rejectIfDate(value, context)) {
            return Optional.empty();
        }
        Optional<BigInteger> number = switch (scalar.value()) {
            case ScalarValue.Int(var integer) -> Optional.of(integer);
            case ScalarValue.Real(var real) ->
                Optional.of(BigDecimal.valueOf(real).toBigInteger());
            case ScalarValue.Null _, ScalarValue.Bool _, ScalarValue.Timestamp _, ScalarValue.Text _ ->
                Optional.<BigInteger>empty();
        };
        if (number.isPresent() && number.get().abs().compareTo(MAX_INTEGER) > 0) {
            context.reject(
                    value.span(),
                    Code.INVALID_NUMBER,
                    "this number is too large",
                    "it must fit in a signed 64-bit integer");
            return Optional.empty();
        }
        return number;
    }

    /**
     * Reports an error and returns true if the value is a date. The schema does not catch this, because like Docker's
     * it accepts a date as a number.
     */
    private static boolean rejectIfDate(Yaml value, Context context) {
        boolean date = value instanceof Yaml.Scalar scalar && scalar.value() instanceof ScalarValue.Timestamp;
        if (date) {
            context.reject(value.span(), Code.WRONG_TYPE, "the value must be a number, not a date", "write a number");
        }
        return date;
    }

    private static void put(SequencedMap<String, Yaml.Entry> pairs, Yaml.Key key, String text, Span span) {
        pairs.put(key.name(), new Yaml.Entry(key, Yaml.Scalar.text(text, span)));
    }
}
