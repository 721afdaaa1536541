package io.stackctl.cli.commands.stack;

import io.stackctl.plan.FieldChange;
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
    private static final Pattern PORT_PATH = Pattern.compile("ports (?<target>\\d+)(?<kind>/\\w+( host)?)");

    /** A field lists each published port of its target, followed by that port's {@code x-} options. */
    private static final Pattern PORT_SEPARATOR = Pattern.compile(", (?!x-)");

    private static final Pattern PUBLISHED = Pattern.compile("(?<port>(\\S+:)?\\d+)(, .*)?");
    private static final Pattern VERSION = Pattern.compile(" version [^\\s,]+");
    private static final Pattern DIGEST = Pattern.compile("(sha256:\\p{XDigit}{12})\\p{XDigit}{52}");
    private static final String NETWORKS = "networks ";
    private static final String CONFIGS = "configs ";

    private final String stack;
    private final List<FieldChange> remaining;
    private final List<String> edits = new ArrayList<>();

    private FieldLines(String stack, List<FieldChange> fields) {
        this.stack = stack;
        this.remaining = new ArrayList<>(fields);
    }

    static List<String> of(String stack, List<FieldChange> fields, UnaryOperator<FieldChange> redaction) {
        var lines = new FieldLines(stack, fields);
        lines.joinConfigVersions();
        lines.joinNetworks();
        lines.joinPorts();
        lines.remaining.forEach(field -> lines.edits.add(PlanPrinter.line(redaction.apply(withShortDigests(field)))));
        return lines.edits;
    }

    static FieldChange withShortDigests(FieldChange field) {
        boolean isImage =
                field.path().matches("(\\w+ \\d+ )?image") || field.path().equals(FreeTextFields.IMAGE_LABEL);
        var shortened = mapped(field, text -> DIGEST.matcher(text).replaceAll("$1"));
        return isImage && !shortened.before().equals(shortened.after()) ? shortened : field;
    }

    private void joinConfigVersions() {
        for (var field : visible(CONFIGS)) {
            var mount = mapped(field, text -> VERSION.matcher(text).replaceAll(""));
            if (mount.before().equals(mount.after())) {
                edits.add("config " + shortName(field, CONFIGS) + ": content changed");
                remaining.remove(field);
            } else {
                remaining.set(remaining.indexOf(field), mount);
            }
        }
    }

    private void joinNetworks() {
        var left = visible(NETWORKS).stream()
                .filter(field -> field.after().isEmpty())
                .toList();
        var joined = visible(NETWORKS).stream()
                .filter(field -> field.before().isEmpty())
                .toList();
        if (left.size() != 1 || joined.size() != 1) {
            return;
        }
        var from = left.getFirst();
        var to = joined.getFirst();
        if (from.before().equals(to.after())) {
            edits.add("network: " + shortName(from, NETWORKS) + " -> " + shortName(to, NETWORKS));
            remaining.removeAll(List.of(from, to));
        }
    }

    private void joinPorts() {
        var paths = visible("ports ").stream().map(FieldChange::path).toList();
        for (var from : paths) {
            paths.stream().filter(to -> !to.equals(from)).forEach(to -> joinPorts(from, to));
        }
        remaining.removeIf(
                field -> paths.contains(field.path()) && field.before().equals(field.after()));
    }

    /** Reports the published ports that move between two targets, and takes them out of both fields. */
    private void joinPorts(String fromPath, String toPath) {
        var from = PORT_PATH.matcher(fromPath);
        var to = PORT_PATH.matcher(toPath);
        if (!from.matches() || !to.matches() || !from.group("kind").equals(to.group("kind"))) {
            return;
        }
        var source = field(fromPath);
        var destination = field(toPath);
        var left = ports(source.before());
        var arrived = ports(destination.after());
        for (var port : List.copyOf(left)) {
            var published = PUBLISHED.matcher(port);
            if (published.matches() && arrived.remove(port)) {
                left.remove(port);
                edits.add("port " + published.group("port") + from.group("kind").replace("/tcp", "") + ": target "
                        + from.group("target") + " -> " + to.group("target"));
            }
        }
        remaining.set(remaining.indexOf(source), withValues(source, text(left), source.after()));
        remaining.set(remaining.indexOf(destination), withValues(destination, destination.before(), text(arrived)));
    }

    private static List<String> ports(Optional<String> text) {
        return new ArrayList<>(
                text.stream().flatMap(PORT_SEPARATOR::splitAsStream).toList());
    }

    private static Optional<String> text(List<String> ports) {
        return ports.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", ports));
    }

    private FieldChange field(String path) {
        return remaining.stream()
                .filter(field -> field.path().equals(path))
                .findFirst()
                .orElseThrow();
    }

    private List<FieldChange> visible(String prefix) {
        return remaining.stream()
                .filter(field -> field.path().startsWith(prefix) && !field.hidden())
                .toList();
    }

    private String shortName(FieldChange field, String prefix) {
        var name = field.path().substring(prefix.length());
        return name.startsWith(stack + "_") ? name.substring(stack.length() + 1) : name;
    }

    private static FieldChange mapped(FieldChange field, UnaryOperator<String> change) {
        return withValues(field, field.before().map(change), field.after().map(change));
    }

    private static FieldChange withValues(FieldChange field, Optional<String> before, Optional<String> after) {
        return new FieldChange(field.path(), before, after, field.hidden(), field.replacesTasks());
    }
}
