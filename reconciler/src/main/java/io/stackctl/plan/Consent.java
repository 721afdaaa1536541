package io.stackctl.plan;

import io.stackctl.spec.NetworkSpec;
import io.stackctl.spec.ServiceSpec;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The hazards that a client accepts in advance.
 *
 * @param author the user, as reported by the client
 */
public record Consent(List<String> tokens, String author) {
    public static final Consent NONE = new Consent(List.of(), "");

    /** The service label with comma-separated tokens, for clients that have no other way to send them. */
    public static final String LABEL = "io.stackctl.accept";

    public Consent {
        tokens = List.copyOf(tokens);
    }

    /** Adds the tokens in the labels of the requested specs. */
    public Consent withLabelsOf(List<ServiceSpec> requested) {
        return withLabels(requested.stream()
                .flatMap(spec -> Stream.ofNullable(spec.labels().get(LABEL))));
    }

    /** Adds the tokens in the label of a requested network. */
    public Consent withLabelOf(NetworkSpec requested) {
        return withLabels(Stream.ofNullable(requested.labels().get(LABEL)));
    }

    private Consent withLabels(Stream<String> values) {
        Stream<String> labeled =
                values.flatMap(value -> Stream.of(value.split(",", -1))).map(String::strip);
        return new Consent(Stream.concat(tokens.stream(), labeled).toList(), author);
    }

    /** Returns the hazards that no token names. */
    public List<Hazard> unaccepted(List<Hazard> hazards) {
        var accepted = new TreeSet<>(tokens);
        return hazards.stream()
                .filter(hazard -> !accepted.contains(hazard.token()))
                .toList();
    }
}
