package io.stackctl.cli.commands.dashboard;

import io.stackctl.inspect.Fields;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;

/** The JSON conventions of the page: lists are present even if empty, and times are epoch milliseconds. */
final class JsonValues {
    private JsonValues() {}

    static Value list(Stream<Fields> items) {
        return new Value.Items(items.<Value>map(Fields::value).toList());
    }

    static Value time(Instant at) {
        return Value.of(at.toEpochMilli());
    }

    static Value lowerCase(Enum<?> constant) {
        return Value.of(constant.name().toLowerCase(Locale.ROOT));
    }
}
