package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.reason.RevisionOrigin;
import io.stackctl.plan.InputChanges.Cause;
import io.stackctl.plan.InputChanges.Found;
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
import java.util.stream.Stream;

/** Finds the files and variables that a deploy lacks or newly picks up, and that change a service. */
final class InputHazards {
    private final PlanDraft draft;
    private final ReportedInputs reported;
    private final StackRevision current;
    private final Optional<StackRevision> failedRelease;

    /** The distinct files that the reported services read, by revision number. */
    private final Map<Long, Optional<List<DeployInput>>> recordedFiles = new TreeMap<>();

    /** The findings by token, and within it by service. */
    private final SortedMap<String, SortedMap<String, Found>> findings = new TreeMap<>();

    private InputHazards(PlanDraft draft, StackRevision current) {
        this.draft = draft;
        this.reported = draft.options().inputs();
        this.current = current;
        this.failedRelease = failedRelease(draft);
    }

    static List<Hazard> of(PlanDraft draft) {
        if (draft.options().inputs().supplied().isEmpty() || draft.revision().isEmpty()) {
            return List.of();
        }
        var hazards = new InputHazards(draft, draft.revision().orElseThrow());
        draft.planned.forEach(hazards::check);
        return hazards.findings.values().stream().map(InputHazards::hazard).toList();
    }

    private void check(PlannedService planned) {
        String name = draft.shortName(planned.spec().name());
        if (!reported.covers(name) || !planned.changesVersion()) {
            return;
        }
        var found = new ArrayList<>(find(planned, name, current));
        // What the failed release lacked too was accepted for it.
        failedRelease.filter(failed -> failed.inputs().containsKey(name)).ifPresent(failed -> {
            List<String> sinceFailure =
                    find(planned, name, failed).stream().map(InputHazards::key).toList();
            found.removeIf(finding -> !sinceFailure.contains(key(finding)));
        });
        found.forEach(finding -> findings.computeIfAbsent(key(finding), _ -> new TreeMap<>())
                .put(planned.spec().name(), finding));
    }

    private List<Found> find(PlannedService planned, String name, StackRevision revision) {
        Optional<ServiceSpec> live = planned.liveSpec().filter(spec -> !RunTemplates.isTemplate(spec));
        if (live.isEmpty()) {
            return addedByOverride(name, revision);
        }
        var changes = new InputChanges(reported, name, changed(live.get(), planned.spec(), name));
        List<DeployInput> record = revision.inputs().get(name);
        return record == null ? changes.withoutRecord(emptied(live.get(), planned.spec())) : changes.since(record);
    }

    /**
     * Undoing a manual change or a failed release is a rollback, so a setting must also differ from that of the last
     * deploy, and after a failure from that of the last settled one.
     */
    private SortedSet<String> changed(ServiceSpec live, ServiceSpec wanted, String name) {
        SortedSet<String> changed = InputSettings.changed(live, wanted);
        boolean failed =
                current.result() == StackRevision.Result.FAILED || current.result() == StackRevision.Result.PAUSED;
        Optional<StackRevision> settled = draft.stack().filter(_ -> failed).flatMap(Stack::settledBefore);
        Stream.concat(Stream.of(current), settled.stream())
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
                .map(file -> new Found(Cause.PICKED_UP, file, new TreeSet<>()))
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
        var stack = RunTemplates.beforeRuns(draft.state(), draft.stack().orElseThrow());
        return stack.current()
                .filter(last -> last.origin() instanceof RevisionOrigin.AutomaticRollback)
                .flatMap(last -> stack.revisions().stream()
                        .filter(revision -> revision.number() == last.number() - 1)
                        .findFirst());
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
        return finding.cause() == Cause.EMPTY ? Hazard.Kind.EMPTY : Hazard.Kind.INPUT;
    }

    private static String subject(DeployInput input) {
        if (input.isTemporary()) {
            return input.kind().isComposeFile() ? "temporary-override" : "temporary-env-file";
        }
        return input.name();
    }

    private static Hazard hazard(SortedMap<String, Found> byService) {
        Found first = byService.values().iterator().next();
        var settings = new TreeSet<String>();
        byService.values().forEach(finding -> settings.addAll(finding.settings()));
        String services = VolumeWarnings.formatNames(new TreeSet<>(byService.keySet()));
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
        };
        return new Hazard(kind(first), subject(input), harm + "; that would " + effect, List.of(remedy(first)));
    }

    private static String describe(DeployInput file) {
        if (!file.isTemporary()) {
            return file.name();
        }
        return file.kind().isComposeFile() ? "a temporary override file" : "a temporary env file";
    }

    private static String remedy(Found finding) {
        DeployInput input = finding.input();
        return switch (finding.cause()) {
            case EMPTY ->
                input.kind() == DeployInput.Kind.SHELL_VALUE
                        ? "To take the shell's value, give the entry the value ${" + input.name() + "}"
                        : "To keep the value, set " + input.name() + " and deploy again";
            case PICKED_UP -> "To deploy without it, name the compose files with -c or COMPOSE_FILE";
            case LEFT_OUT ->
                input.kind() == DeployInput.Kind.OPTIONAL_ENV_FILE
                        ? "To keep its settings, restore the file and deploy again"
                        : "To keep its settings, pass the file with "
                                + (input.kind().isComposeFile() ? "-c" : "--env-file");
        };
    }
}
