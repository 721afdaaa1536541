package io.stackctl.cli.listing;

import io.stackctl.template.Value;
import java.util.SequencedMap;
import java.util.TreeMap;

/** Collects the fields of a row, sorted by name as in Docker's JSON. */
public final class RowBuilder {
    private final SequencedMap<String, Value> fields = new TreeMap<>();

    public RowBuilder put(String name, String text) {
        return put(name, Value.of(text));
    }

    public RowBuilder put(String name, Value value) {
        fields.put(name, value);
        return this;
    }

    public Value.Struct row() {
        return new Value.Struct(fields);
    }
}
