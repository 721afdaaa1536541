package io.stackctl.simulation.operator;

import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.stream.Stream;

/** Sets one of the {@link SpecFields} to one of its {@link SpecValues}, or replaces the program. */
public record FieldEdit(String path, String value) {
    private static final String IMAGE = "container.image";

    /** These programs differ from a good one only in a world that observes ports. */
    private static final List<String> SERVERS =
            List.of("listens-late:1", "listens-on:81", "listens-on:80.81", "exits-at-once:1");

    static List<FieldEdit> all() {
        return Stream.concat(
                        SpecValues.paths().stream()
                                .flatMap(path -> SpecValues.of(path).stream().map(value -> new FieldEdit(path, value))),
                        SERVERS.stream().map(image -> new FieldEdit(IMAGE, image)))
                .toList();
    }

    /** Reads the result of {@link #toString}. */
    public static FieldEdit parse(String text) {
        String[] words = text.strip().split(" ", 2);
        return new FieldEdit(words[0], words[1]);
    }

    boolean replacesProgram() {
        return path.equals(IMAGE);
    }

    ServiceSpec applyTo(ServiceSpec spec) {
        return replacesProgram()
                ? SpecFields.with(spec, path, value)
                : new EditCommand(EditCommand.Verb.SET, path, value).applyTo(spec);
    }

    @Override
    public String toString() {
        return path + " " + value;
    }
}
