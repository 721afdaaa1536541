package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployInput.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares what a deploy read for one service with the service's record, and finds the differences that change it. */
final class InputChanges {
    /** What happened to an input. */
    enum Cause {
        LEFT_OUT,
        PICKED_UP,
        EMPTY
    }

    /** {@code settings} are those that change because of it. */
    record Found(Cause cause, DeployInput input, SortedSet<String> settings) {}

    private final ReportedInputs reported;
    private final List<DeployInput> supplied;
    private final List<DeployInput> missing;
    private final SortedSet<String> changed;
    private final List<Found> found = new ArrayList<>();

    /** {@code changed} holds the settings of the service that the deploy changes. */
    InputChanges(ReportedInputs reported, String service, SortedSet<String> changed) {
        this.reported = reported;
        this.supplied = reported.supplied().getOrDefault(service, List.of());
        this.missing = reported.missing().getOrDefault(service, List.of());
        this.changed = changed;
    }

    List<Found> since(List<DeployInput> record) {
        List<DeployInput> gone = without(record, supplied);
        List<DeployInput> added = without(supplied, record);
        firstFile(record, gone);
        overrides(gone, added);
        envFiles(gone, added);
        for (DeployInput absent : only(gone, input -> input.kind() == Kind.OPTIONAL_ENV_FILE)) {
            if (missing.stream().anyMatch(absent::isSameAs)) {
                add(Cause.LEFT_OUT, absent, absent.settings());
            }
        }
        // One token for a forgotten file is enough, however many variables it held.
        var unexplained = new TreeSet<>(changed);
        found.forEach(file -> unexplained.removeAll(file.settings()));
        for (DeployInput variable : only(missing, input -> input.kind().isVariable())) {
            if (record.stream().anyMatch(variable::isSameAs)) {
                add(Cause.EMPTY, variable, InputSettings.among(unexplained, variable.settings()));
            }
        }
        return found;
    }

    /** Decides by evidence. {@code emptied} holds the settings that have a value now, and would have none. */
    List<Found> withoutRecord(Collection<String> emptied) {
        if (reported.overrideLooksNew()) {
            only(supplied, input -> input.kind() == Kind.FOUND_OVERRIDE)
                    .forEach(file -> add(Cause.PICKED_UP, file, file.settings()));
        }
        only(missing, input -> input.kind().isVariable())
                .forEach(variable -> add(Cause.EMPTY, variable, InputSettings.among(emptied, variable.settings())));
        return found;
    }

    /** Another first file is an edit like any other, unless it was an override of the one that is now left out. */
    private void firstFile(List<DeployInput> record, List<DeployInput> gone) {
        List<DeployInput> promoted = only(supplied, input -> input.kind() == Kind.MAIN_FILE).stream()
                .flatMap(first -> record.stream().filter(old -> old.kind() != Kind.MAIN_FILE && old.isSameAs(first)))
                .toList();
        if (promoted.isEmpty()) {
            return;
        }
        // The first file is recorded only for the services that it defines, and determines whatever no override does.
        var rest = new TreeSet<>(changed);
        rest.removeAll(InputSettings.among(changed, settings(promoted.stream())));
        only(gone, input -> input.kind() == Kind.MAIN_FILE).forEach(file -> add(Cause.LEFT_OUT, file, rest));
    }

    private void overrides(List<DeployInput> gone, List<DeployInput> added) {
        var named = new ArrayList<>(only(added, input -> input.kind() == Kind.OVERRIDE));
        var unnamed = new ArrayList<>(only(added, input -> input.kind() == Kind.FOUND_OVERRIDE));
        var leftOut = new ArrayList<DeployInput>();
        for (DeployInput file : only(gone, input -> input.kind().isComposeFile() && input.kind() != Kind.MAIN_FILE)) {
            boolean renamed =
                    (file.kind() == Kind.FOUND_OVERRIDE && takeSuccessor(file, unnamed)) || takeSuccessor(file, named);
            if (!renamed) {
                leftOut.add(file);
            }
        }
        leftOut.forEach(file -> add(Cause.LEFT_OUT, file, settings(Stream.concat(Stream.of(file), named.stream()))));
        unnamed.forEach(file -> add(Cause.PICKED_UP, file, file.settings()));
    }

    private void envFiles(List<DeployInput> gone, List<DeployInput> added) {
        var others = new ArrayList<>(only(added, input -> input.kind() == Kind.ENV_FILE));
        var leftOut = new ArrayList<DeployInput>();
        for (DeployInput file : only(gone, input -> input.kind() == Kind.ENV_FILE)) {
            if (!takeSuccessor(file, others)) {
                leftOut.add(file);
            }
        }
        // The shell takes precedence over every env file, so a value from the shell never changes for lack of one.
        SortedSet<String> notFromShell = InputSettings.among(
                changed,
                settings(Stream.concat(
                        missing.stream(), only(supplied, input -> input.kind() == Kind.ENV_FILE).stream())));
        for (DeployInput file : leftOut) {
            List<String> settings = settings(Stream.concat(Stream.of(file), others.stream()));
            add(Cause.LEFT_OUT, file, InputSettings.among(notFromShell, settings));
        }
    }

    /** A file that no longer exists was renamed or temporary if another is new. Takes the most similar candidate. */
    private boolean takeSuccessor(DeployInput file, List<DeployInput> candidates) {
        if (candidates.isEmpty() || reported.existingFiles().contains(file.name())) {
            return false;
        }
        Optional<DeployInput> similar = candidates.stream()
                .filter(other -> other.isTemporary() == file.isTemporary())
                .findFirst();
        return candidates.remove(similar.orElse(candidates.getFirst()));
    }

    private void add(Cause cause, DeployInput input, Collection<String> settings) {
        SortedSet<String> affected = InputSettings.among(changed, settings);
        if (!affected.isEmpty()) {
            found.add(new Found(cause, input, affected));
        }
    }

    /** Temporary files come first, so that they and no forgotten file are matched with the next temporary ones. */
    private static List<DeployInput> without(List<DeployInput> inputs, List<DeployInput> others) {
        var byName = new TreeMap<String, List<DeployInput>>();
        others.forEach(other ->
                byName.computeIfAbsent(other.name(), _ -> new ArrayList<>()).add(other));
        var rest = new ArrayList<>(only(
                inputs,
                input -> byName.getOrDefault(input.name(), List.of()).stream().noneMatch(input::isSameAs)));
        rest.sort((first, second) -> Boolean.compare(second.isTemporary(), first.isTemporary()));
        return rest;
    }

    private static List<DeployInput> only(List<DeployInput> inputs, Predicate<DeployInput> wanted) {
        return inputs.stream().filter(wanted).toList();
    }

    private static List<String> settings(Stream<DeployInput> inputs) {
        return inputs.flatMap(input -> input.settings().stream()).toList();
    }
}
