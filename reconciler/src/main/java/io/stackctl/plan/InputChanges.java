package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployInput.Kind;
import io.stackctl.cluster.DeployRecord.Allowance;
import io.stackctl.release.Passwords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares what a deploy read for one service with the service's record, and finds the differences that change it. */
final class InputChanges {
    /** The parts of a name that a script may generate: six or more characters in mixed case, as from {@code mktemp}, or a number. */
    private static final Pattern VARYING = Pattern.compile(
            "(?<![A-Za-z0-9])(?=[A-Z0-9]*+[a-z])(?=[A-Za-z0-9][a-z0-9]*+[A-Z])[A-Za-z0-9]{6,}+|[0-9]++");

    /** What happened to an input. */
    enum Cause {
        LEFT_OUT,
        PICKED_UP,
        /** Another file defines the service. */
        OTHER_DEFINITION,
        /** Another file supplies its values. */
        REPLACED,
        /** It supplies what the shell or a default did. */
        NEWLY_SUPPLIES,
        REORDERED,
        EMPTY,
        /** A variable that the service did not use before has neither a value nor a default. */
        UNDEFINED
    }

    /**
     * @param successor the file that has taken the place of {@code input}
     * @param settings those that change because of it
     * @param allowance what accepting it allows from then on; empty if it needs consent every time
     */
    record Found(
            Cause cause,
            DeployInput input,
            Optional<DeployInput> successor,
            SortedSet<String> settings,
            Optional<Allowance> allowance) {
        static Found of(Cause cause, DeployInput input, SortedSet<String> settings) {
            return new Found(cause, input, Optional.empty(), settings, Optional.empty());
        }
    }

    /**
     * What the deploy does to the service's settings.
     *
     * @param gained the changed environment entries that the service did not have
     * @param passwords those whose password it replaces or removes
     */
    record Effects(SortedSet<String> changed, SortedSet<String> gained, SortedSet<String> passwords) {}

    private final ReportedInputs reported;
    private final List<DeployInput> supplied;
    private final List<DeployInput> missing;
    private final Effects effects;
    private final List<Found> found = new ArrayList<>();

    InputChanges(ReportedInputs reported, String service, Effects effects) {
        this.reported = reported;
        this.supplied = reported.supplied().getOrDefault(service, List.of());
        this.missing = reported.missing().getOrDefault(service, List.of());
        this.effects = effects;
    }

    /** {@code knowsUnset} is whether the stack has recorded which variables its earlier deploys lacked. */
    List<Found> since(List<DeployInput> record, boolean knowsUnset) {
        composeFiles(
                only(record, input -> input.kind().isComposeFile()),
                only(supplied, input -> input.kind().isComposeFile()));
        order(envFiles(record), envFiles(supplied));
        for (DeployInput absent : only(record, input -> input.kind() == Kind.OPTIONAL_ENV_FILE)) {
            if (missing.stream().anyMatch(absent::isSameAs)) {
                add(Found.of(Cause.LEFT_OUT, absent, new TreeSet<>(absent.settings())));
            }
        }
        // One token for a forgotten file is enough, however many variables it held.
        var explained = new TreeSet<String>();
        found.stream().filter(file -> file.allowance().isEmpty()).forEach(file -> explained.addAll(file.settings()));
        var before = new VariableSources(record);
        var now = new VariableSources(supplied);
        for (DeployInput variable : only(supplied, input -> input.kind() == Kind.VARIABLE)) {
            now.fileOf(variable).ifPresent(file -> suppliedByFile(variable, file, before));
        }
        for (DeployInput variable : only(missing, input -> input.kind().isVariable())) {
            SortedSet<String> settings = InputSettings.among(effects.changed(), variable.settings());
            settings.removeAll(explained);
            if (before.has(variable)) {
                gone(variable, settings, before);
            } else if (reported.absent().undefined().contains(variable.name())) {
                settings.removeIf(setting -> !knowsUnset && !effects.gained().contains(setting));
                add(new Found(
                        Cause.UNDEFINED,
                        variable,
                        Optional.empty(),
                        settings,
                        Optional.of(new Allowance(Allowance.Kind.UNSET_VARIABLE, variable.name()))));
            }
        }
        return found;
    }

    /** Decides by evidence. {@code emptied} holds the settings that have a value now, and would have none. */
    List<Found> withoutRecord(Collection<String> emptied) {
        if (reported.overrideLooksNew()) {
            only(supplied, input -> input.kind() == Kind.FOUND_OVERRIDE)
                    .forEach(file -> add(Found.of(Cause.PICKED_UP, file, new TreeSet<>(file.settings()))));
        }
        only(missing, input -> input.kind().isVariable())
                .forEach(variable ->
                        add(Found.of(Cause.EMPTY, variable, InputSettings.among(emptied, variable.settings()))));
        return found;
    }

    /** The file that defines the service. A record of 2.0.0 lacks it if the deploy had only one. */
    static Optional<DeployInput> definition(List<DeployInput> inputs) {
        return inputs.stream()
                .filter(input ->
                        input.kind().isComposeFile() && input.settings().contains(InputSettings.SERVICE))
                .findFirst()
                .or(() -> inputs.stream()
                        .filter(input -> input.kind() == Kind.MAIN_FILE)
                        .findFirst());
    }

    /** A generated file is the same source under each of its names, of which only the latest exists. */
    static boolean isSameSource(ReportedInputs reported, DeployInput old, DeployInput file) {
        if (old.isTemporary() || file.isTemporary()) {
            return old.isTemporary() && file.isTemporary();
        }
        return old.isSameAs(file)
                || (!reported.existingFiles().contains(old.name())
                        && DeployInput.isSamePath(shape(old.name()), shape(file.name())));
    }

    static String shape(String name) {
        return VARYING.matcher(name).replaceAll("*");
    }

    private void composeFiles(List<DeployInput> before, List<DeployInput> now) {
        var added = new ArrayList<>(now);
        var gone = new ArrayList<DeployInput>();
        var unmoved = new TreeSet<String>();
        for (DeployInput old : before) {
            Optional<DeployInput> same = added.stream()
                    .filter(file -> isSameSource(reported, old, file))
                    .findFirst();
            same.ifPresentOrElse(added::remove, () -> gone.add(old));
            same.ifPresent(file ->
                    file.settings().stream().filter(old.settings()::contains).forEach(unmoved::add));
        }
        boolean reordered = isReordered(before, now);
        Optional<DeployInput> former = definition(before);
        Optional<DeployInput> latest = definition(now);
        // With the same files in the same order, only an edit can have moved the definition.
        if (former.isPresent()
                && latest.isPresent()
                && !isSameSource(reported, former.get(), latest.get())
                && (reordered || !gone.isEmpty() || !added.isEmpty())) {
            var settings = new TreeSet<>(effects.changed());
            settings.removeAll(InputSettings.among(settings, unmoved));
            settings.removeIf(this::isOnlyTheRelease);
            step(Cause.OTHER_DEFINITION, former.get(), latest.get(), settings);
        } else {
            order(before, now);
        }
        List<DeployInput> named = only(added, file -> file.kind() == Kind.OVERRIDE);
        List<DeployInput> unnamed = only(added, file -> file.kind() == Kind.FOUND_OVERRIDE);
        for (DeployInput file : only(gone, old -> old.kind() != Kind.MAIN_FILE && !former.equals(Optional.of(old)))) {
            List<DeployInput> successors = file.kind() == Kind.FOUND_OVERRIDE && named.isEmpty() ? unnamed : named;
            if (successors.isEmpty()) {
                add(Found.of(Cause.LEFT_OUT, file, new TreeSet<>(file.settings())));
            } else {
                step(
                        Cause.REPLACED,
                        file,
                        successors.getFirst(),
                        settings(Stream.concat(Stream.of(file), successors.stream())));
            }
        }
        if (gone.stream().noneMatch(file -> file.kind() == Kind.FOUND_OVERRIDE)) {
            unnamed.forEach(file -> add(Found.of(Cause.PICKED_UP, file, new TreeSet<>(file.settings()))));
        }
    }

    /** A new build, or a tag from a variable, differs in every release, whichever file names it. */
    private boolean isOnlyTheRelease(String setting) {
        return setting.equals(InputSettings.BUILD)
                || (setting.equals("image")
                        && supplied.stream()
                                .anyMatch(input -> input.kind() == Kind.VARIABLE
                                        && input.settings().contains(setting)));
    }

    private static boolean isReordered(List<DeployInput> before, List<DeployInput> now) {
        List<DeployInput> old = common(before, now);
        List<DeployInput> latest = common(now, before);
        return IntStream.range(0, Math.min(old.size(), latest.size()))
                .anyMatch(index -> !old.get(index).isSameAs(latest.get(index)));
    }

    private static List<DeployInput> common(List<DeployInput> files, List<DeployInput> others) {
        return only(files, file -> others.stream().anyMatch(file::isSameAs));
    }

    private void order(List<DeployInput> before, List<DeployInput> now) {
        if (isReordered(before, now)) {
            List<DeployInput> old = common(before, now);
            List<DeployInput> latest = common(now, before);
            add(new Found(
                    Cause.REORDERED,
                    old.getLast(),
                    Optional.empty(),
                    settings(Stream.concat(old.stream(), latest.stream())),
                    step(names(old), names(latest))));
        }
    }

    private void suppliedByFile(DeployInput variable, DeployInput file, VariableSources before) {
        var settings = new TreeSet<>(variable.settings());
        Optional<DeployInput> former = before.fileOf(variable);
        if (before.mayHaveComeFrom(variable, file)) {
            return;
        }
        boolean wasRead = before.files().stream().anyMatch(old -> isSameSource(reported, old, file));
        if (former.isEmpty() && (before.has(variable) || !wasRead)) {
            // An entry that the service did not have is no changed value.
            settings.removeAll(effects.gained());
            add(new Found(Cause.NEWLY_SUPPLIES, file, Optional.empty(), settings, step("", file.name())));
        } else if (former.isPresent()
                && !isSameSource(reported, former.get(), file)
                && !(wasRead && (isStillTracked(former.get()) || isReordered(before.files(), envFiles(supplied))))) {
            step(Cause.REPLACED, former.get(), file, settings);
        }
    }

    private void gone(DeployInput variable, SortedSet<String> settings, VariableSources before) {
        Optional<DeployInput> file = before.fileOf(variable);
        boolean holdsPassword = Passwords.isNamedLikeOne(variable.name())
                || settings.contains("secrets")
                || !Collections.disjoint(settings, effects.passwords());
        // A record of 2.0.0 does not say whether a pipeline had added the entry.
        if (file.filter(this::isStillTracked).isPresent()
                && !reported.absent().emptied().contains(variable.name())
                && (before.listsVariables || !holdsPassword)) {
            return;
        }
        Optional<Allowance> optional = Optional.of(new Allowance(Allowance.Kind.OPTIONAL_VARIABLE, variable.name()))
                .filter(_ -> reported.absent().defaulted().contains(variable.name()) && !holdsPassword);
        Optional<DeployInput> leftOut =
                file.filter(old -> envFiles(supplied).stream().noneMatch(other -> isSameSource(reported, old, other)));
        add(new Found(
                leftOut.isPresent() ? Cause.LEFT_OUT : Cause.EMPTY,
                leftOut.orElse(variable),
                Optional.empty(),
                settings,
                optional));
    }

    /** A change to such a file is as deliberate as one to the compose file, provided that the last deploy read it as Git has it. */
    private boolean isStillTracked(DeployInput recorded) {
        return reported.trackedFiles().contains(recorded.name())
                && !recorded.settings().contains(DeployInput.UNCOMMITTED);
    }

    /** A runner may keep the first files that it generates, so consent to one of a series covers the whole series. */
    private void step(Cause cause, DeployInput from, DeployInput to, SortedSet<String> settings) {
        String series = shape(to.name());
        Optional<Allowance> allowance =
                cause == Cause.OTHER_DEFINITION && shape(from.name()).equals(series)
                        ? step(series, series)
                        : step(from.isTemporary() ? "*" : from.name(), to.name());
        add(new Found(cause, from, Optional.of(to), settings, allowance));
    }

    /** A step has a direction: a move to production's file must not allow the reverse move. */
    private static Optional<Allowance> step(String from, String to) {
        return Optional.of(new Allowance(Allowance.Kind.STEP, from + " -> " + to));
    }

    private void add(Found finding) {
        SortedSet<String> affected = InputSettings.among(effects.changed(), finding.settings());
        if (!affected.isEmpty()) {
            found.add(new Found(finding.cause(), finding.input(), finding.successor(), affected, finding.allowance()));
        }
    }

    private static String names(List<DeployInput> files) {
        return files.stream().map(DeployInput::name).collect(Collectors.joining(","));
    }

    private static List<DeployInput> envFiles(List<DeployInput> inputs) {
        return only(inputs, input -> input.kind() == Kind.ENV_FILE);
    }

    private static List<DeployInput> only(List<DeployInput> inputs, Predicate<DeployInput> wanted) {
        return inputs.stream().filter(wanted).toList();
    }

    private static SortedSet<String> settings(Stream<DeployInput> inputs) {
        return inputs.flatMap(input -> input.settings().stream()).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Where the variables of one deploy came from. */
    private static final class VariableSources {
        private final List<DeployInput> files;
        private final TreeSet<String> variables = new TreeSet<>();
        private final TreeMap<String, DeployInput> fileBySetting = new TreeMap<>();
        private final boolean listsVariables;

        VariableSources(List<DeployInput> inputs) {
            files = envFiles(inputs);
            inputs.stream()
                    .filter(input -> input.kind().isVariable())
                    .forEach(input -> variables.add(input.kind() + " " + input.name()));
            files.forEach(file -> file.settings().forEach(setting -> fileBySetting.put(setting, file)));
            listsVariables =
                    fileBySetting.keySet().stream().anyMatch(setting -> setting.startsWith(DeployInput.settingOf("")));
        }

        List<DeployInput> files() {
            return files;
        }

        boolean has(DeployInput variable) {
            return variables.contains(variable.kind() + " " + variable.name());
        }

        /** In a record of 2.0.0, the variables of one setting may have come from any of the files that list it. */
        boolean mayHaveComeFrom(DeployInput variable, DeployInput file) {
            return !listsVariables
                    && files.stream()
                            .anyMatch(old -> old.isSameAs(file)
                                    && variable.settings().stream().anyMatch(old.settings()::contains));
        }

        /** 2.0.0 lists only the settings that a file determines, so there the variable's settings decide. */
        Optional<DeployInput> fileOf(DeployInput variable) {
            List<String> keys = listsVariables ? List.of(DeployInput.settingOf(variable.name())) : variable.settings();
            return keys.stream()
                    .filter(fileBySetting::containsKey)
                    .findFirst()
                    .map(fileBySetting::get)
                    .filter(_ -> has(variable));
        }
    }
}
