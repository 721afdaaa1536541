package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FieldChange;
import io.stackctl.spec.StoredReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Words the changed fields of a service as the edits that the user made. A plan keys a port by its target and a network
 * by its name, so one edit of either is two fields. Those are kept for JSON, and are joined only here.
 */
final class FieldLines {
    private static final Pattern IMAGE_PATH = Pattern.compile("(\\w+ \\d+ )?image");
    private static final Pattern VERSION = Pattern.compile(" version [^\\s,]+");
    private static final Pattern DIGEST = Pattern.compile("(sha256:\\p{XDigit}{12})\\p{XDigit}{52}");
    private static final String NETWORKS = "networks ";
    private static final String CONFIGS = "configs ";

    private final String stack;
    private final List<String> edits = new ArrayList<>();

    private FieldLines(String stack) {
        this.stack = stack;
    }

    static List<String> of(String stack, List<FieldChange> fields, UnaryOperator<FieldChange> redaction) {
        var lines = new FieldLines(stack);
        var remaining = lines.joinPorts(lines.joinNetworks(lines.joinConfigVersions(fields)));
        remaining.forEach(field -> lines.edits.add(PlanPrinter.line(redaction.apply(withShortDigests(field)))));
        return lines.edits;
    }

    /** Also gives a stored image the name that the user wrote. */
    static FieldChange withShortDigests(FieldChange field) {
        if (!IMAGE_PATH.matcher(field.path()).matches() && !field.path().equals(FreeTextFields.IMAGE_LABEL)) {
            return field;
        }
        var shortened = mapped(
                field,
                text -> DIGEST.matcher(StoredReference.withoutPrefix(text)).replaceAll("$1"));
        return shortened.before().equals(shortened.after()) ? field : shortened;
    }

    /** Like the other joins, it adds its edits and returns the fields that those do not cover. */
    private List<FieldChange> joinConfigVersions(List<FieldChange> fields) {
        var remaining = new ArrayList<FieldChange>();
        for (var field : fields) {
            if (!isVisible(field, CONFIGS)) {
                remaining.add(field);
                continue;
            }
            var mount = mapped(field, text -> VERSION.matcher(text).replaceAll(""));
            if (mount.before().equals(mount.after())) {
                edits.add("config " + shortName(field, CONFIGS) + ": content changed");
            } else {
                remaining.add(mount);
            }
        }
        return remaining;
    }

    private List<FieldChange> joinNetworks(List<FieldChange> fields) {
        var networks =
                fields.stream().filter(field -> isVisible(field, NETWORKS)).toList();
        var left = networks.stream().filter(field -> field.after().isEmpty()).toList();
        var joined = networks.stream().filter(field -> field.before().isEmpty()).toList();
        if (left.size() != 1 || joined.size() != 1) {
            return fields;
        }
        var from = left.getFirst();
        var to = joined.getFirst();
        if (!from.before().equals(to.after())) {
            return fields;
        }
        edits.add("network: " + shortName(from, NETWORKS) + " -> " + shortName(to, NETWORKS));
        return fields.stream()
                .filter(field -> !field.equals(from) && !field.equals(to))
                .toList();
    }

    private List<FieldChange> joinPorts(List<FieldChange> fields) {
        var moves = PortMoves.in(fields);
        edits.addAll(moves.lines());
        return fields.stream().flatMap(field -> moves.remainder(field).stream()).toList();
    }

    private static boolean isVisible(FieldChange field, String prefix) {
        return field.path().startsWith(prefix) && !field.hidden();
    }

    private String shortName(FieldChange field, String prefix) {
        var name = field.path().substring(prefix.length());
        return name.startsWith(stack + "_") ? name.substring(stack.length() + 1) : name;
    }

    private static FieldChange mapped(FieldChange field, UnaryOperator<String> change) {
        return withValues(field, field.before().map(change), field.after().map(change));
    }

    static FieldChange withValues(FieldChange field, Optional<String> before, Optional<String> after) {
        return new FieldChange(field.path(), before, after, field.hidden(), field.replacesTasks(), field.id());
    }
}
