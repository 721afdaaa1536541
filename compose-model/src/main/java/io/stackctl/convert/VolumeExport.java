package io.stackctl.convert;

import io.stackctl.spec.MountSpec;
import io.stackctl.spec.Namespace;
import io.stackctl.spec.StackSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Derives the top-level {@code volumes} from the mounts, each of which has its own copy of a volume's settings. */
final class VolumeExport {
    private final StackScope scope;
    private final Map<String, List<MountSpec.Volume>> mountsByName = new LinkedHashMap<>();

    VolumeExport(StackSpec stack) {
        scope = new StackScope(stack.name());
        for (var service : stack.services()) {
            for (var mount : service.container().mounts()) {
                if (mount instanceof MountSpec.Volume volume) {
                    volume.name()
                            .ifPresent(name -> mountsByName
                                    .computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(volume));
                }
            }
        }
    }

    ObjectNode declarations(ShortNames names, List<String> warnings) {
        var entries = JsonNodeFactory.instance.objectNode();
        mountsByName.forEach((name, mounts) -> {
            var body = entries.putObject(names.keyFor("volumes", name));
            var owned = ownedMounts(name);
            if (owned.isEmpty()) {
                body.put("external", true).put("name", name);
                if (mounts.stream().anyMatch(mount -> mount.driver().isPresent())) {
                    warnings.add("volume " + name + ": its driver is omitted because it does not belong to the stack");
                }
                return;
            }
            names.putName(body, name);
            var driver = owned.getLast().driver();
            driver.ifPresent(declared -> {
                JsonFields.text(body, "driver", declared.name());
                JsonFields.pairs(body, "driver_opts", declared.options());
            });
            JsonFields.pairs(body, "labels", scope.userLabels(declaredLabels(name)));
            if (owned.size() < mounts.size()
                    || owned.stream().anyMatch(mount -> !mount.driver().equals(driver))) {
                warnings.add(
                        "volume " + name + ": its mounts define it differently, and only one definition is exported");
            }
        });
        return entries;
    }

    /** The labels that the mount does not get from the declaration of its volume. */
    SortedMap<String, String> mountLabels(MountSpec.Volume mount) {
        var labels = new TreeMap<>(mount.labels());
        mount.name().ifPresent(name -> declaredLabels(name).forEach(labels::remove));
        return labels;
    }

    /** The labels that all mounts share. An external volume declares none. */
    private SortedMap<String, String> declaredLabels(String name) {
        var owned = ownedMounts(name);
        if (owned.isEmpty()) {
            return new TreeMap<>();
        }
        var shared = new TreeMap<>(owned.getFirst().labels());
        owned.forEach(mount -> shared.entrySet().retainAll(mount.labels().entrySet()));
        return scope.labels(shared);
    }

    private List<MountSpec.Volume> ownedMounts(String name) {
        return mountsByName.getOrDefault(name, List.of()).stream()
                .filter(mount -> mount.labels().containsKey(Namespace.LABEL))
                .toList();
    }
}
