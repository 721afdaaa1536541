package io.stackctl.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Describes hazards to users. */
public final class HazardText {
    static final int MAX_DESCRIBED = 20;

    private HazardText() {}

    /** The indented harms and remedies, followed by the options that accept all of them. */
    public static List<String> withOptions(List<Hazard> hazards) {
        var lines = new ArrayList<>(lines(hazards));
        lines.add("  If this is intended, add: " + options(hazards));
        return lines;
    }

    /** The indented harms and remedies, followed by the label of the object that accepts all of them. */
    public static List<String> withLabelOf(String object, List<Hazard> hazards) {
        var lines = new ArrayList<>(lines(hazards));
        // A rollback sends no spec that could have the label.
        if (hazards.stream().anyMatch(hazard -> hazard.kind() != Hazard.Kind.SECRET)) {
            lines.add("  If this is intended, add the " + object + " label: " + Consent.LABEL + "="
                    + String.join(",", tokens(hazards)));
        }
        return lines;
    }

    /** The indented harms and remedies. */
    public static List<String> lines(List<Hazard> hazards) {
        var lines = new ArrayList<String>();
        for (Hazard hazard : hazards.subList(0, Math.min(hazards.size(), MAX_DESCRIBED))) {
            lines.add("  " + hazard.harm());
            hazard.remedies().forEach(remedy -> lines.add("  " + remedy));
        }
        if (hazards.size() > MAX_DESCRIBED) {
            lines.add("  and also: " + String.join(", ", tokens(hazards.subList(MAX_DESCRIBED, hazards.size()))));
        }
        return lines;
    }

    public static String options(List<Hazard> hazards) {
        return tokens(hazards).stream().map("--accept "::concat).collect(Collectors.joining(" "));
    }

    /** The compose file's key that accepts all of them. */
    public static String key(List<Hazard> hazards) {
        return tokens(hazards).stream().collect(Collectors.joining("\", \"", "x-accept: [\"", "\"]"));
    }

    public static List<String> tokens(List<Hazard> hazards) {
        return hazards.stream().map(Hazard::token).distinct().toList();
    }
}
