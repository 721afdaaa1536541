package io.stackctl.compose;

import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlOutput;
import java.io.StringWriter;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/**
 * Prints a loaded file for the {@code config} command, as one self-contained YAML document. Top-level sections have a
 * fixed order; all other keys are sorted.
 */
public final class ConfigPrinter {
    private static final List<String> SECTIONS =
            List.of("version", "name", "services", "networks", "volumes", "secrets", "configs");

    private final JsonGenerator out;
    private final boolean escapeDollars;
    private final Deque<Frame> stack = new ArrayDeque<>();

    private ConfigPrinter(JsonGenerator out, boolean escapeDollars) {
        this.out = out;
        this.escapeDollars = escapeDollars;
    }

    /**
     * Prints the file, ending with a line break. Dollar signs are not escaped, so they are interpolated if the output
     * is loaded again.
     */
    public static String print(Yaml.Mapping file) {
        return print(file, false);
    }

    /** Prints an interpolated file, doubling dollar signs in values so that the output loads to the same result. */
    public static String printReplaced(Yaml.Mapping file) {
        return print(file, true);
    }

    private static String print(Yaml.Mapping file, boolean escapeDollars) {
        var style = YAMLFactory.builder()
                .disable(YAMLWriteFeature.WRITE_DOC_START_MARKER, YAMLWriteFeature.SPLIT_LINES)
                .enable(
                        YAMLWriteFeature.MINIMIZE_QUOTES,
                        YAMLWriteFeature.LITERAL_BLOCK_STYLE,
                        YAMLWriteFeature.INDENT_ARRAYS_WITH_INDICATOR)
                .stringQuotingChecker(new GoQuoting())
                .streamWriteConstraints(StreamWriteConstraints.builder()
                        .maxNestingDepth(Integer.MAX_VALUE)
                        .build());
        return YamlOutput.write(style, factory -> {
            StringWriter text = new StringWriter();
            try (JsonGenerator out = factory.createGenerator(ObjectWriteContext.empty(), text)) {
                new ConfigPrinter(out, escapeDollars).write(file);
            }
            return text.toString();
        });
    }

    /**
     * A collection being written. An explicit stack replaces recursion because extension values can be deeply nested.
     */
    private record Frame(boolean mapping, Iterator<Yaml.Entry> remaining) {}

    private void write(Yaml.Mapping file) {
        out.writeStartObject();
        stack.push(new Frame(
                true, file.entries().values().stream().sorted(topLevel()).iterator()));
        while (!stack.isEmpty()) {
            Frame current = stack.element();
            if (current.remaining().hasNext()) {
                Yaml.Entry entry = current.remaining().next();
                if (current.mapping()) {
                    out.writeName(entry.key().name());
                }
                begin(entry.value());
            } else {
                stack.pop();
                end(current);
            }
        }
    }

    private void begin(Yaml value) {
        switch (value) {
            case Yaml.Scalar scalar -> write(scalar.value());
            case Yaml.Sequence sequence -> {
                out.writeStartArray();
                List<Yaml.Entry> items = new ArrayList<>();
                sequence.items().forEach(item -> items.add(new Yaml.Entry(new Yaml.Key("", item.span()), item)));
                stack.push(new Frame(false, items.iterator()));
            }
            case Yaml.Mapping mapping -> {
                out.writeStartObject();
                stack.push(new Frame(
                        true,
                        mapping.entries().values().stream()
                                .sorted(Comparator.comparing(
                                        entry -> entry.key().name()))
                                .iterator()));
            }
        }
    }

    private void end(Frame finished) {
        if (finished.mapping()) {
            out.writeEndObject();
        } else {
            out.writeEndArray();
        }
    }

    private void write(ScalarValue value) {
        switch (value) {
            case ScalarValue.Null() -> out.writeNull();
            case ScalarValue.Bool(var bool) -> out.writeBoolean(bool);
            case ScalarValue.Int(var number) -> write(number);
            case ScalarValue.Real _ -> out.writeNumber(value.print());
            // Written unquoted, because a quoted timestamp would be read as a string.
            case ScalarValue.Timestamp timestamp -> out.writeNumber(timestamp.yaml());
            case ScalarValue.Text(var text) -> out.writeString(escapeDollars ? text.replace("$", "$$") : text);
        }
    }

    /** Writes a small number as a {@code long}, which avoids the cost of initializing BigInteger's division code. */
    private void write(BigInteger number) {
        if (number.bitLength() < Long.SIZE) {
            out.writeNumber(number.longValue());
        } else {
            out.writeNumber(number);
        }
    }

    private static Comparator<Yaml.Entry> topLevel() {
        return (left, right) -> {
            int order = Integer.compare(sectionRank(left), sectionRank(right));
            return order != 0 ? order : left.key().name().compareTo(right.key().name());
        };
    }

    private static int sectionRank(Yaml.Entry entry) {
        int index = SECTIONS.indexOf(entry.key().name());
        return index < 0 ? SECTIONS.size() : index;
    }

    /** Quotes strings that go-yaml or an older YAML parser would read as a different value. */
    private static final class GoQuoting extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1;

        @Override
        public boolean needToQuoteName(String name) {
            return super.needToQuoteName(name) || mustQuote(name);
        }

        @Override
        public boolean needToQuoteValue(String value) {
            return super.needToQuoteValue(value) || mustQuote(value);
        }

        private static boolean mustQuote(String text) {
            boolean emptyOrTrailingSpace = text.isEmpty() || Character.isWhitespace(text.charAt(text.length() - 1));
            return emptyOrTrailingSpace
                    || !(ScalarValue.ofPlain(text) instanceof ScalarValue.Text(var parsed))
                    || !parsed.equals(text)
                    || hasControl(text);
        }

        private static boolean hasControl(String text) {
            for (int i = 0; i < text.length(); i++) {
                if (text.charAt(i) < ' ' && text.charAt(i) != '\n') {
                    return true;
                }
            }
            return false;
        }
    }
}
