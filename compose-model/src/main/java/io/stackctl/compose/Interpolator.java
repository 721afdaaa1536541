package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.yaml.ScalarMapper;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Interpolates variables in all values of a file, including extension fields, but not in keys or {@code version}. An
 * interpolated value is converted to a number or boolean where the format requires one. Values without variables are
 * not converted, so {@code replicas: "3"} remains an error.
 */
final class Interpolator {
    private final Environment environment;
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;
    private final Set<String> warned = new HashSet<>();

    Interpolator(Environment environment, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.environment = environment;
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    Yaml interpolate(Yaml root) {
        return ScalarMapper.map(
                root,
                scalar -> scalar.value() instanceof ScalarValue.Text(var text) && Template.hasVariables(text),
                this::scalar);
    }

    /** Converts quoted numbers and booleans, as Compose does. The schema reports those that cannot be converted. */
    static Yaml convertLiterals(Yaml root, Predicate<YamlPath> selected) {
        return ScalarMapper.map(
                root,
                scalar -> scalar.value() instanceof ScalarValue.Text(var text) && Conversions.mayConvert(text),
                (path, scalar) -> selected.test(path)
                                && Conversions.convert(path, scalar, ComposeDialect.PROJECT)
                                        instanceof Conversions.Converted(var converted)
                        ? converted
                        : scalar);
    }

    private Yaml scalar(YamlPath path, Yaml.Scalar scalar) {
        boolean version = path.length() == 1 && path.last().equals("version");
        if (version || !(scalar.value() instanceof ScalarValue.Text(var text))) {
            return scalar;
        }
        ValueLocator locator = new ValueLocator(scalar, text);
        return switch (Template.interpolate(text, environment::get, dialect)) {
            case Template.Malformed(int offset) -> {
                diagnostics.add(malformed(text, locator.spanOf(offset, 1)));
                yield scalar;
            }
            case Template.Missing missing -> {
                Template.allMissing(missing, text, environment::get, dialect)
                        .forEach(variable ->
                                diagnostics.add(missing(variable, locator.spanOf(variable.at(), variable.length()))));
                yield scalar;
            }
            case Template.Interpolated(var replaced, var uses, var dropped) -> {
                dropped.stream()
                        .limit(Limits.MAX_WARNINGS_PER_VALUE)
                        .forEach(offset -> warnDroppedDollar(locator.spanOf(offset, 1)));
                int suspiciousCount = 0;
                for (Template.Use use : uses) {
                    suspiciousCount += use.suspiciousForm() == Template.SuspiciousForm.NONE ? 0 : 1;
                    warn(use, suspiciousCount <= Limits.MAX_WARNINGS_PER_VALUE, locator);
                }
                Yaml.Scalar result = new Yaml.Scalar(new ScalarValue.Text(replaced), scalar.span(), Optional.of(text));
                yield replaced.equals(text) ? scalar : convert(path, result);
            }
        };
    }

    private Yaml.Scalar convert(YamlPath path, Yaml.Scalar scalar) {
        return switch (Conversions.convert(path, scalar, dialect)) {
            case Conversions.Converted(var converted) -> converted;
            case Conversions.TypeMismatch(var expected) -> {
                diagnostics.add(Diagnostic.at(
                                scalar.span(),
                                Code.INVALID_CONVERSION,
                                "`" + path + "` must be " + expected + " after variable interpolation")
                        .withLabel("this becomes `" + scalar.value().print() + "`"));
                yield scalar;
            }
        };
    }

    private static Diagnostic malformed(String text, Span span) {
        return Diagnostic.at(span, Code.INVALID_VARIABLE, "invalid variable reference after `$`")
                .withLabel(
                        text.length() == 1
                                ? "write `$$` for a literal dollar sign"
                                : "write `$$` for a literal dollar sign, or `${NAME}` for a variable");
    }

    private Diagnostic missing(Template.Missing missing, Span span) {
        String reason = missing.message().isEmpty() ? "" : ": " + missing.message();
        return Diagnostic.at(
                        span,
                        Code.REQUIRED_VARIABLE,
                        "required variable `" + missing.name() + "` has no value" + reason)
                .withLabel(Suggestion.didYouMean(
                        missing.name(), environment.variables().keySet()))
                .withHelp("set the variable: " + missing.name() + "=... stackctl ...");
    }

    private void warnDroppedDollar(Span span) {
        diagnostics.add(Diagnostic.at(span, Code.DROPPED_DOLLAR, "this `$` does not start a variable and is dropped")
                .withLabel("write `$$` for a literal dollar sign"));
    }

    private void warn(Template.Use use, boolean withinWarningLimit, ValueLocator locator) {
        if (withinWarningLimit && dialect != ComposeDialect.PROJECT) {
            warnIfSuspicious(use, locator);
        }
        if (use.isUnsetWithoutDefault() && warned.add(use.name())) {
            diagnostics.add(Diagnostic.at(
                            locator.spanOf(use.at(), use.length()),
                            Code.UNSET_VARIABLE,
                            "variable `" + use.name() + "` is not set; defaulting to an empty string")
                    .withLabel("write `${" + use.name() + ":-default}` to provide a default"));
        }
    }

    private void warnIfSuspicious(Template.Use use, ValueLocator locator) {
        switch (use.suspiciousForm()) {
            case NONE -> {}
            case BARE_OPERATOR -> diagnostics.add(unbracedOperator(use, locator).asWarning());
            case TEXT_AS_OPERATOR -> diagnostics.add(dialect.toleratedByDocker(unbracedOperator(use, locator)));
            case MISREAD_OPERATOR ->
                diagnostics.add(Diagnostic.at(
                                locator.spanOf(use.at(), use.length()),
                                Code.MISREAD_OPERATOR,
                                "the variable name is parsed as `" + use.name()
                                        + "`, because `-` takes precedence over the operator before it")
                        .withLabel("remove the `-` from the text"));
            case NESTED ->
                diagnostics.add(Diagnostic.at(
                                locator.spanOf(use.at(), use.length()),
                                Code.NESTED_VARIABLE,
                                "nested variables after the operator are interpolated")
                        .withLabel("docker stack treats them as literal text"));
        }
    }

    private static Diagnostic unbracedOperator(Template.Use use, ValueLocator locator) {
        return Diagnostic.at(
                        locator.spanOf(use.at(), use.length()),
                        Code.UNBRACED_OPERATOR,
                        "an operator without braces consumes everything up to the next `}` or the end of the value")
                .withLabel("write `${" + use.name() + "}` to end the variable here")
                .withHelp("if the operator is intended, put the braces around it too, as in `${" + use.name()
                        + ":-default}`");
    }

    /** Maps offsets in a value to source positions. The start of the value is located lazily, at most once. */
    private static final class ValueLocator {
        private final Yaml.Scalar scalar;
        private final String text;
        private Optional<Boolean> quoted = Optional.empty();
        private boolean verbatim;

        ValueLocator(Yaml.Scalar scalar, String text) {
            this.scalar = scalar;
            this.text = text;
        }

        /**
         * Returns the span of the substring if the value appears verbatim in the file, or else the span of the whole
         * value.
         */
        Span spanOf(int offset, int length) {
            boolean quote = quoted.orElseGet(this::looksQuoted);
            return verbatim
                    ? scalar.span()
                            .part(
                                    (quote ? 1 : 0) + text.codePointCount(0, offset),
                                    text.codePointCount(offset, offset + length))
                    : scalar.span();
        }

        private boolean looksQuoted() {
            Span span = scalar.span();
            String line = span.source().line(span.line());
            int start = span.source().index(span.line(), span.column());
            boolean plain = line.startsWith(text, start);
            boolean quote = !plain && line.startsWith(text, start + 1);
            verbatim = plain || quote;
            quoted = Optional.of(quote);
            return quote;
        }
    }
}
