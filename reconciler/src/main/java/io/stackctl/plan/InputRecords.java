package io.stackctl.plan;

import io.stackctl.cluster.DeployInput;
import io.stackctl.cluster.Limits;
import io.stackctl.cluster.StackRevision;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Computes what a revision records about the inputs of its services. */
final class InputRecords {
    /** Estimates what the encoding adds to each name. */
    private static final int OVERHEAD = 4;

    private InputRecords() {}

    /** Services that the deploy does not report keep their record. */
    static SortedMap<String, List<DeployInput>> afterDeploy(PlanDraft draft) {
        var records = new TreeMap<String, List<DeployInput>>();
        draft.revision().ifPresent(current -> records.putAll(current.inputs()));
        ReportedInputs reported = draft.options().inputs();
        draft.spec().services().stream()
                .map(spec -> draft.shortName(spec.name()))
                .filter(reported::covers)
                .forEach(name -> records.put(name, stored(reported.supplied().getOrDefault(name, List.of()))));
        return bounded(records, draft);
    }

    /** Services that return to {@code target} get its record, and the others keep theirs. */
    static SortedMap<String, List<DeployInput>> afterRestore(PlanDraft draft, StackRevision target) {
        var records = new TreeMap<String, List<DeployInput>>();
        draft.revision().ifPresent(current -> records.putAll(current.inputs()));
        records.keySet().removeAll(target.services().keySet());
        records.putAll(target.inputs());
        return bounded(records, draft);
    }

    /** A deploy that lacks a variable reports its settings itself, so they are not stored. */
    private static List<DeployInput> stored(List<DeployInput> inputs) {
        return inputs.stream()
                .map(input ->
                        input.kind().isVariable() ? new DeployInput(input.kind(), input.name(), List.of()) : input)
                .toList();
    }

    /** A record that does not fit is left out whole, because a part of it would make known inputs look new. */
    private static SortedMap<String, List<DeployInput>> bounded(
            SortedMap<String, List<DeployInput>> records, PlanDraft draft) {
        var kept = new TreeMap<String, List<DeployInput>>();
        long room = Limits.REVISION_INPUT_CHARACTERS;
        for (Map.Entry<String, List<DeployInput>> entry : records.entrySet()) {
            long size = entry.getValue().stream().mapToLong(InputRecords::size).sum();
            if (draft.services.containsKey(entry.getKey()) && size <= room) {
                kept.put(entry.getKey(), entry.getValue());
                room -= size;
            }
        }
        return kept;
    }

    private static long size(DeployInput input) {
        return input.name().length()
                + OVERHEAD
                + input.settings().stream()
                        .mapToLong(setting -> setting.length() + OVERHEAD)
                        .sum();
    }
}
