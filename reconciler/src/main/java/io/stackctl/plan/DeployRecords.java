package io.stackctl.plan;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.DeployRecord.Allowance;
import io.stackctl.cluster.DeployRecord.Source;
import io.stackctl.cluster.Feature;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.release.RunTemplates;
import io.stackctl.spec.Immutable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps the {@link DeployRecord} of each stack. */
final class DeployRecords {
    private static final int MAX_RECORDS = 10_000;
    private static final int MAX_SOURCES = 100;
    private static final int MAX_FILES = 100;
    private static final int MAX_ALLOWANCES = 500;
    private static final int MAX_NAME_LENGTH = 1_000;
    private static final Allowance OVERRIDE = new Allowance(Allowance.Kind.FOUND_OVERRIDE, "");

    private DeployRecords() {}

    /** The changes that record the deploy's files, and what accepting its {@code hazards} allows. The services of a {@code run} are no part of that. */
    static List<Change> afterDeploy(PlanDraft draft, List<Hazard> hazards) {
        ClusterState state = draft.state();
        ReportedInputs reported = draft.options().inputs();
        if (reported.supplied().isEmpty()
                || !Feature.DEPLOY_RECORDS.existsIn(state.settings().format())
                || draft.spec().services().stream().anyMatch(RunTemplates::isTemplate)) {
            return List.of();
        }
        Optional<DeployRecord> known = DeployRecord.of(state, draft.spec().name());
        List<Allowance> allowances = Stream.of(
                        known.map(DeployRecord::allowances).orElse(List.of()).stream(),
                        InputHazards.allowances(draft, hazards).stream(),
                        reported.absent().undefined().stream()
                                .map(name -> new Allowance(Allowance.Kind.UNSET_VARIABLE, name)))
                .flatMap(each -> each)
                .filter(allowance -> allowance.subject().length() <= MAX_NAME_LENGTH)
                .distinct()
                .toList();
        List<Source> sources =
                sourcesAfter(draft, known.map(DeployRecord::sources).orElse(List.of()));
        var record = new DeployRecord(
                draft.spec().name(),
                newest(sources, MAX_SOURCES),
                newest(allowances, MAX_ALLOWANCES),
                Optional.empty(),
                draft.context().now());
        boolean unchanged = known.filter(old -> old.removed().isEmpty()
                        && old.sources().equals(record.sources())
                        && old.allowances().equals(record.allowances()))
                .isPresent();
        return unchanged ? List.of() : put(state, record);
    }

    /** The deploy's services, skipped or not, leave their earlier sources. So do services that are gone. */
    private static List<Source> sourcesAfter(PlanDraft draft, List<Source> before) {
        Source reported =
                draft.options().inputs().source().filter(DeployRecords::fits).orElse(null);
        var deployed = new TreeSet<>(draft.options().inputs().supplied().keySet());
        if (reported == null) {
            return without(before, deployed, draft);
        }
        draft.skipped().origin().skippedServices().stream()
                .map(draft::shortName)
                .filter(name ->
                        before.stream().noneMatch(source -> source.services().contains(name)))
                .forEach(deployed::add);
        Checkout checkout = draft.context().checkout();
        before.stream()
                .filter(source -> !checkout.isOtherThan(source.remotes()) && hasSameFirstFile(source, reported))
                .flatMap(source -> source.services().stream())
                .filter(draft.services::containsKey)
                .forEach(deployed::add);
        var sources = new ArrayList<>(without(before, deployed, draft));
        sources.add(new Source(
                reported.project(),
                reported.composeFiles(),
                reported.envFiles(),
                reported.directory(),
                reported.namedAfterDirectory()
                        || before.stream()
                                .anyMatch(source -> source.namedAfterDirectory() && hasSameFirstFile(source, reported)),
                checkout.remotes(),
                List.copyOf(deployed)));
        return sources;
    }

    /** The first deploy after a removal has only its own services, but the others may follow. */
    private static List<Source> without(List<Source> sources, SortedSet<String> services, PlanDraft draft) {
        return sources.stream()
                .map(source -> source.withServices(source.services().stream()
                        .filter(name -> !services.contains(name)
                                && (draft.stack().isEmpty() || draft.services.containsKey(name)))
                        .toList()))
                .filter(source -> !source.services().isEmpty())
                .toList();
    }

    private static boolean hasSameFirstFile(Source first, Source second) {
        return !first.composeFiles().isEmpty()
                && !second.composeFiles().isEmpty()
                && !haveOtherDirectories(first, second)
                && DeployInput.isSamePath(
                        first.composeFiles().getFirst(), second.composeFiles().getFirst());
    }

    static boolean haveOtherDirectories(Source first, Source second) {
        return first.directory().isPresent()
                && second.directory().isPresent()
                && !InputChanges.shape(first.directory().get())
                        .equals(InputChanges.shape(second.directory().get()));
    }

    private static boolean fits(Source source) {
        List<String> names = Stream.of(
                        source.composeFiles().stream(), source.envFiles().stream(), source.directory().stream())
                .flatMap(each -> each)
                .toList();
        return names.size() <= MAX_FILES && names.stream().allMatch(name -> name.length() <= MAX_NAME_LENGTH);
    }

    /** A requested rollback rejects its release's files too, so the next deploy uses those of the restored revision. */
    static Optional<Change> afterRollback(PlanDraft draft, StackRevision restoring) {
        SortedMap<String, List<DeployInput>> left =
                draft.revision().orElseThrow().inputs();
        return DeployRecord.of(draft.state(), draft.spec().name()).flatMap(record -> {
            List<Source> sources = record.sources().stream()
                    .flatMap(source -> source.services().stream()
                            .filter(name ->
                                    left.containsKey(name) && restoring.inputs().containsKey(name))
                            .findFirst()
                            .map(name -> restored(
                                    source,
                                    left.getOrDefault(name, List.of()),
                                    restoring.inputs().getOrDefault(name, List.of())))
                            .orElse(Optional.of(source))
                            .stream())
                    .toList();
            return Optional.<Change>of(new Change.PutDeployRecord(new DeployRecord(
                            record.stack(),
                            sources,
                            record.allowances(),
                            record.removed(),
                            draft.context().now())))
                    .filter(_ -> !sources.equals(record.sources()));
        });
    }

    /** Empty if the earlier deploy had another first file, whose place is not known. */
    private static Optional<Source> restored(Source source, List<DeployInput> left, List<DeployInput> earlier) {
        List<DeployInput> first = Stream.concat(left.stream(), earlier.stream())
                .filter(input -> input.kind() == DeployInput.Kind.MAIN_FILE && !input.isTemporary())
                .toList();
        if (source.composeFiles().isEmpty()
                || (first.size() == 2 && !first.getFirst().isSameAs(first.getLast()))) {
            return Optional.of(source).filter(_ -> source.composeFiles().isEmpty());
        }
        String main = source.composeFiles().getFirst();
        List<String> composeFiles = Stream.concat(
                        Stream.of(main),
                        beside(main, earlier, kind -> kind.isComposeFile() && kind != DeployInput.Kind.MAIN_FILE)
                                .stream())
                .toList();
        List<String> envFiles = beside(main, earlier, DeployInput.Kind.ENV_FILE::equals);
        boolean isDefault = envFiles.equals(List.of(sibling(main, ".env")))
                && !source.envFiles().equals(envFiles);
        return Optional.of(new Source(
                source.project(),
                composeFiles,
                isDefault ? List.of() : envFiles,
                source.directory(),
                source.namedAfterDirectory(),
                source.remotes(),
                source.services()));
    }

    /** A revision names files relative to the first one's directory. */
    private static List<String> beside(String main, List<DeployInput> inputs, Predicate<DeployInput.Kind> wanted) {
        return inputs.stream()
                .filter(input -> wanted.test(input.kind()) && !input.isTemporary())
                .map(input -> sibling(main, input.name()))
                .filter(name -> !name.startsWith("../"))
                .toList();
    }

    private static String sibling(String file, String name) {
        var parts = new ArrayList<>(List.of(file.split("/", -1)));
        parts.removeLast();
        for (String part : name.split("/", -1)) {
            if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
                parts.removeLast();
            } else {
                parts.add(part);
            }
        }
        return String.join("/", parts);
    }

    /** The changes that keep what the stack knows for the deploy that finds its volumes. */
    static List<Change> afterRemoval(ClusterState state, Stack stack, Instant now) {
        SortedMap<String, List<DeployInput>> inputs =
                stack.current().map(StackRevision::inputs).orElse(Immutable.emptyMap());
        if (inputs.isEmpty()
                || !Feature.DEPLOY_RECORDS.existsIn(state.settings().format())) {
            return state.deployRecords().contains(stack.name())
                    ? List.of(new Change.RemoveDeployRecord(stack.name()))
                    : List.of();
        }
        Optional<DeployRecord> known = DeployRecord.of(state, stack.name());
        boolean hasOverride = inputs.values().stream()
                .flatMap(List::stream)
                .anyMatch(input -> input.kind() == DeployInput.Kind.FOUND_OVERRIDE);
        List<Allowance> allowances = Stream.concat(
                        known.stream().flatMap(record -> record.allowances().stream()),
                        Stream.of(OVERRIDE).filter(_ -> hasOverride))
                .distinct()
                .toList();
        var record = new DeployRecord(
                stack.name(),
                known.map(DeployRecord::sources).orElse(List.of()),
                allowances,
                Optional.of(new DeployRecord.Removed(inputs, stack.repositories())),
                now);
        return record.volumes(state).findAny().isPresent()
                ? put(state, record)
                : forget(record, state.deployRecords().contains(stack.name())).stream()
                        .toList();
    }

    /** This outlasts the volumes, or a script that removes and deploys a stack without any would have to consent every time. */
    static boolean hasRunWithOverride(ClusterState state, String stack) {
        return state.deployRecords()
                .get(stack)
                .filter(record -> record.allowances().contains(OVERRIDE))
                .isPresent();
    }

    /** Also clears the records whose volumes have been deleted since, and the oldest of those beyond the limit. */
    private static List<Change> put(ClusterState state, DeployRecord record) {
        List<DeployRecord> unused = state.deployRecords()
                .values()
                .filter(other ->
                        other.removed().isPresent() && !other.stack().equals(record.stack()) && !other.isInUse(state))
                .sorted(Comparator.comparing(DeployRecord::at))
                .toList();
        var changes = new ArrayList<Change>();
        int excess = state.deployRecords().size() + 1 - MAX_RECORDS;
        for (DeployRecord other : unused) {
            if (excess-- > 0) {
                changes.add(new Change.RemoveDeployRecord(other.stack()));
            } else {
                forget(other, true)
                        .filter(change -> !change.equals(new Change.PutDeployRecord(other)))
                        .ifPresent(changes::add);
            }
        }
        changes.add(new Change.PutDeployRecord(record));
        return changes;
    }

    private static Optional<Change> forget(DeployRecord record, boolean isStored) {
        if (record.allowances().contains(OVERRIDE)) {
            var nothing = new DeployRecord.Removed(Immutable.emptyMap(), List.of());
            return Optional.of(new Change.PutDeployRecord(
                    new DeployRecord(record.stack(), List.of(), List.of(OVERRIDE), Optional.of(nothing), record.at())));
        }
        return Optional.<Change>of(new Change.RemoveDeployRecord(record.stack()))
                .filter(_ -> isStored);
    }

    private static <T> List<T> newest(List<T> all, int limit) {
        return all.subList(Math.max(0, all.size() - limit), all.size());
    }
}
