package io.stackctl.cli.flags;

import static io.stackctl.cli.flags.Flag.single;

import java.util.List;

/** The flags for resource limits and reservations. */
final class ResourceFlags {
    private ResourceFlags() {}

    static List<Flag> common() {
        return List.of(
                single(
                        "--limit-cpu",
                        "CPUS",
                        "CPU limit per task, e.g. 0.5",
                        (draft, value) -> draft.limitCpus = Values.nanoCpus(value)),
                single(
                        "--limit-memory",
                        "BYTES",
                        "Memory limit per task, e.g. 256m",
                        (draft, value) -> draft.limitMemory = Values.memory(value)),
                single(
                        "--limit-pids",
                        "N",
                        "Maximum number of processes per task (default: 0, unlimited)",
                        (draft, value) -> draft.limitPids = Values.nonNegativeLong(value)),
                single(
                        "--reserve-cpu",
                        "CPUS",
                        "CPUs to reserve per task, e.g. 0.5",
                        (draft, value) -> draft.reservedCpus = Values.nanoCpus(value)),
                single(
                        "--reserve-memory",
                        "BYTES",
                        "Memory to reserve per task, e.g. 256m",
                        (draft, value) -> draft.reservedMemory = Values.memory(value)));
    }

    static List<ListSetting> listSettings() {
        return List.of(new ListSetting(
                "generic-resource",
                "KIND=N",
                "user-defined resources",
                (draft, value) -> {
                    var resource = KeyValue.parseStrict(value);
                    draft.genericResources.put(resource.key(), Values.nonNegativeLong(resource.value()));
                },
                "KIND",
                (draft, kind) -> {
                    if (draft.genericResources.remove(kind) == null) {
                        throw new FlagException("could not find generic-resource \"" + kind + "\" to remove it");
                    }
                }));
    }
}
