package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.InputChanges.Cause;
import io.stackctl.plan.InputChanges.Found;
import io.stackctl.release.Passwords;
import io.stackctl.release.Rollbacks;
import io.stackctl.release.RunTemplates;
import io.stackctl.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files and variables that a deploy lacks or newly picks up, and that change a service. */
final class InputHazards {
    private final PlanDraft draft;
    private final ReportedInputs reported;
    private final Optional<StackRevision> current;
    private final Optional<DeployRecord> remembered;
    private final Optional<StackRevision> failedRelease;

    /** The distinct files that the reported services read, by revision number. */
    private final Map<Long, Optional<List<DeployInput>>> recordedFiles = new TreeMap<>();

    /** The findings by token, each with the full name of its service. */
    private final SortedMap<String, List<OfService>> findings = new TreeMap<>();

    private record OfService(String service, Found found) {}

    private InputHazards(PlanDraft draft) {
        this.draft = draft;
        this.reported = draft.options().inputs();
        this.current = draft.revision();
        this.remembered = DeployRecord.of(draft.state(), draft.spec().name());
        this.failedRelease = failedRelease(draft);
        draft.planned.forEach(this::check);
    }

    /** A deploy that {@code takesOver} its services has another first file by definition, so that needs no second token. */
    static List<Hazard> of(PlanDraft draft, boolean takesOver) {
        if (draft.options().inputs().supplied().isEmpty()) {
            return List.of();
        }
        Stream<Hazard> changes = new InputHazards(draft)
                .findings.values().stream()
                        .filter(found -> !(takesOver && found.getFirst().found().cause() == Cause.OTHER_DEFINITION))
                        .map(InputHazards::hazard);
        return Stream.concat(changes, openedPorts(draft).stream()).toList();
    }

    /** What later deploys may do, once these hazards of the draft are accepted. */
    static List<DeployRecord.Allowance> allowances(PlanDraft draft, List<Hazard> accepted) {
        List<String> tokens = HazardText.tokens(accepted);
        return tokens.isEmpty()
                ? List.of()
                : new InputHazards(draft)
                        .findings.values().stream()
                                .filter(found -> tokens.contains(hazard(found).token()))
                                .flatMap(List::stream)
                                .flatMap(each -> each.found().allowance().stream())
                                .distinct()
                                .toList();
    }

    /** A later deploy meets the override as a new file, if it has not been read before. */
    private static Optional<Hazard> openedPorts(PlanDraft draft) {
        ReportedInputs reported = draft.options().inputs();
        if (draft.stack().isPresent()
                || reported.overridePorts().isEmpty()
                || DeployRecords.hasRunWithOverride(draft.state(), draft.spec().name())) {
            return Optional.empty();
        }
        return reported.supplied().values().stream()
                .flatMap(List::stream)
                .filter(input -> input.kind() == DeployInput.Kind.FOUND_OVERRIDE)
                .findFirst()
                .map(file -> new Hazard(
                        Hazard.Kind.INPUT,
                        file.name(),
                        file.name() + " was found beside the compose file, and would open "
                                + VolumeWarnings.formatNames(new TreeSet<>(reported.overridePorts()))
                                + " to the network",
                        List.of(remedy(Found.of(Cause.PICKED_UP, file, new TreeSet<>())))));
    }

    private void check(PlannedService planned) {
        String name = draft.shortName(planned.spec().name());
        if (!reported.covers(name) || !planned.changesVersion()) {
            return;
        }
        var found = new ArrayList<>(
                current.map(revision -> find(planned, name, revision)).orElseGet(() -> sinceRemoval(name)));
        // What the failed release lacked too was accepted for it.
        failedRelease.filter(failed -> failed.inputs().containsKey(name)).ifPresent(failed -> {
            List<String> sinceFailure =
                    find(planned, name, failed).stream().map(InputHazards::key).toList();
            found.removeIf(finding -> !sinceFailure.contains(key(finding)));
        });
        found.removeIf(finding -> finding.allowance()
                .filter(allowance -> remembered
                        .filter(record -> record.allowances().contains(allowance))
                        .isPresent())
                .isPresent());
        found.forEach(finding -> findings.computeIfAbsent(key(finding), _ -> new ArrayList<>())
                .add(new OfService(planned.spec().name(), finding)));
    }

    /** The values went with the stack, so every setting may change. */
    private List<Found> sinceRemoval(String name) {
        return remembered
                .flatMap(DeployRecord::removed)
                .map(removed -> removed.inputs().get(name))
                .map(record -> {
                    var settings = new TreeSet<>(List.of(InputSettings.OTHER));
                    Stream.of(
                                    record,
                                    reported.supplied().getOrDefault(name, List.of()),
                                    reported.missing().getOrDefault(name, List.of()))
                            .flatMap(List::stream)
                            .forEach(input -> settings.addAll(input.settings()));
                    settings.removeIf(setting ->
                            setting.equals(InputSettings.SERVICE) || setting.startsWith(DeployInput.settingOf("")));
                    return new InputChanges(
                                    reported,
                                    name,
                                    new InputChanges.Effects(settings, new TreeSet<>(), new TreeSet<>()))
                            .since(record, knowsUnset(name));
                })
                .orElse(List.of());
    }

    private List<Found> find(PlannedService planned, String name, StackRevision revision) {
        Optional<ServiceSpec> live = planned.liveSpec().filter(spec -> !RunTemplates.isTemplate(spec));
        if (live.isEmpty()) {
            return addedByOverride(name, revision);
        }
        var changes = new InputChanges(reported, name, effects(live.get(), planned.spec(), name));
        List<DeployInput> record = revision.inputs().get(name);
        return record == null
                ? changes.withoutRecord(emptied(live.get(), planned.spec()))
                : changes.since(record, knowsUnset(name));
    }

    private boolean knowsUnset(String service) {
        return remembered.stream()
                .flatMap(known -> known.sources().stream())
                .anyMatch(source -> source.services().contains(service));
    }

    private InputChanges.Effects effects(ServiceSpec live, ServiceSpec wanted, String name) {
        SortedSet<String> gained =
                entries(wanted.container().command().environment().stream().map(entry -> entry.split("=", 2)[0]));
        gained.removeAll(entries(live.container().command().environment().stream()
                .filter(entry -> entry.contains("="))
                .map(entry -> entry.split("=", 2)[0])));
        SortedMap<String, String> kept = Passwords.of(wanted);
        Passwords.of(live)
                .forEach((variable, value) -> kept.computeIfPresent(
                        variable,
                        (_, other) ->
                                Passwords.in(variable, other).equals(Passwords.in(variable, value)) ? other : null));
        return new InputChanges.Effects(
                changed(live, wanted, name),
                gained,
                entries(Passwords.of(live).keySet().stream().filter(variable -> !kept.containsKey(variable))));
    }

    private static SortedSet<String> entries(Stream<String> variables) {
        return variables
                .map(variable -> InputSettings.ofEntry("environment", variable))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Undoing a manual change or a failed release is a rollback, so a setting must also differ from that of the last
     * deploy, and after a failure from that of the last settled one.
     */
    private SortedSet<String> changed(ServiceSpec live, ServiceSpec wanted, String name) {
        SortedSet<String> changed = InputSettings.changed(live, wanted);
        StackRevision.Result result = current.orElseThrow().result();
        boolean failed = result == StackRevision.Result.FAILED || result == StackRevision.Result.PAUSED;
        Optional<StackRevision> settled = draft.stack().filter(_ -> failed).flatMap(Stack::settledBefore);
        Stream.concat(current.stream(), settled.stream())
                .flatMap(revision -> Stream.ofNullable(revision.services().get(name)))
                .flatMap(key -> draft.state().specs().get(key).stream())
                .filter(deployed -> !deployed.equals(live))
                .forEach(deployed -> changed.retainAll(InputSettings.changed(deployed, wanted)));
        return changed;
    }

    /** A new service has no record, so those of the deploy's other services tell whether its file is new. */
    private List<Found> addedByOverride(String name, StackRevision revision) {
        var files = recordedFiles.computeIfAbsent(revision.number(), _ -> recordedFiles(revision));
        return reported.supplied().getOrDefault(name, List.of()).stream()
                .filter(file -> file.kind() == DeployInput.Kind.FOUND_OVERRIDE
                        && file.settings().contains(InputSettings.SERVICE))
                .filter(file -> files.isEmpty()
                        ? reported.overrideLooksNew()
                        : files.get().stream().noneMatch(old -> old.kind() == file.kind() || old.isSameAs(file)))
                .map(file -> Found.of(Cause.PICKED_UP, file, new TreeSet<>()))
                .toList();
    }

    /** Empty if no reported service has a record. */
    private Optional<List<DeployInput>> recordedFiles(StackRevision revision) {
        List<List<DeployInput>> records = revision.inputs().entrySet().stream()
                .filter(entry -> reported.covers(entry.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        return records.isEmpty()
                ? Optional.empty()
                : Optional.of(records.stream()
                        .flatMap(List::stream)
                        .filter(input -> input.kind().isComposeFile())
                        .map(file -> new DeployInput(file.kind(), file.name(), List.of()))
                        .distinct()
                        .toList());
    }

    private static Optional<StackRevision> failedRelease(PlanDraft draft) {
        return draft.stack()
                .map(stack -> RunTemplates.beforeRuns(draft.state(), stack))
                .flatMap(stack -> stack.current()
                        .filter(last -> last.origin() instanceof RevisionOrigin.AutomaticRollback)
                        .flatMap(last -> Rollbacks.revision(stack, last.number() - 1)));
    }

    private static List<String> emptied(ServiceSpec live, ServiceSpec wanted) {
        var settings = new ArrayList<String>();
        for (SettingLoss loss : SettingLosses.between(List.of(live), List.of(wanted))) {
            if (loss instanceof SettingLoss.Variables variables) {
                variables.names().forEach(name -> settings.add(InputSettings.ofEntry("environment", name)));
            } else if (loss instanceof SettingLoss.MountedFile file) {
                settings.add(file.object().kind() == ObjectKind.SECRET ? "secrets" : "configs");
            }
        }
        return settings;
    }

    private static String key(Found finding) {
        return kind(finding) + ":" + subject(finding.input());
    }

    private static Hazard.Kind kind(Found finding) {
        return finding.input().kind().isVariable() ? Hazard.Kind.EMPTY : Hazard.Kind.INPUT;
    }

    private static String subject(DeployInput input) {
        if (input.isTemporary()) {
            return input.kind().isComposeFile() ? "temporary-override" : "temporary-env-file";
        }
        return input.label();
    }

    private static Hazard hazard(List<OfService> findings) {
        Found first = findings.getFirst().found();
        var settings = new TreeSet<String>();
        findings.forEach(each -> settings.addAll(each.found().settings()));
        String services = VolumeWarnings.formatNames(
                findings.stream().map(OfService::service).collect(Collectors.toCollection(TreeSet::new)));
        String effect = settings.isEmpty()
                ? "add " + services
                : "change " + services + " (" + VolumeWarnings.formatNames(settings) + ")";
        DeployInput input = first.input();
        String harm = switch (first.cause()) {
            case EMPTY ->
                input.kind() == DeployInput.Kind.SHELL_VALUE
                        ? "variable " + input.name() + " is empty in the file, and does not take the shell's value"
                        : "variable " + input.name() + " was supplied last time, but is now empty or unset";
            case PICKED_UP -> input.name() + " was found beside the compose file, but the last deploy did not read it";
            case LEFT_OUT -> "the last deploy read " + describe(input) + ", but this one does not";
            case OTHER_DEFINITION, REPLACED ->
                "this deploy takes from " + describe(first.successor().orElseThrow()) + " what the last one took from "
                        + describe(input);
            case NEWLY_SUPPLIES ->
                "this deploy takes from " + describe(input) + " what the last one took from the shell or a default";
            case REORDERED ->
                "this deploy reads its files in another order than the last one, which ended with " + describe(input);
            case UNDEFINED -> "variable " + input.name() + " is not set, and has no default";
        };
        return new Hazard(kind(first), subject(input), harm + "; that would " + effect, List.of(remedy(first)));
    }

    private static String describe(DeployInput file) {
        if (!file.isTemporary()) {
            return file.label();
        }
        return file.kind().isComposeFile() ? "a temporary compose file" : "a temporary env file";
    }

    private static String remedy(Found finding) {
        DeployInput input = finding.input();
        return switch (finding.cause()) {
            case EMPTY ->
                input.kind() == DeployInput.Kind.SHELL_VALUE
                        ? "To take the shell's value, give the entry the value ${" + input.name() + "}"
                        : "To keep the value, set " + input.name() + " and deploy again";
            case PICKED_UP -> "To deploy without it, name the compose files with -c or COMPOSE_FILE";
            case UNDEFINED ->
                "Set " + input.name() + " and deploy again, or give it a default: ${" + input.name() + ":-}";
            case NEWLY_SUPPLIES -> "To keep the values, set them in the shell, or deploy from where they are set";
            case REORDERED -> "To keep the values, name the files in their earlier order";
            case LEFT_OUT, OTHER_DEFINITION, REPLACED ->
                input.kind() == DeployInput.Kind.OPTIONAL_ENV_FILE
                        ? "To keep its settings, restore the file and deploy again"
                        : "To keep its settings, pass the file with "
                                + (input.kind().isComposeFile() ? "-c" : "--env-file");
        };
    }
}
