package io.stackctl.simulation.operator;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;

/** Edits of a compose file that change which service writes which data. */
record StorageEdits(SplittableRandom random) {
    private static final List<String> NAMES = List.of("pg", "store", "zoo");
    private static final List<String> VOLUMES = List.of("data", "logs", "other");

    void apply(SortedMap<String, ServiceFile> services) {
        var name = any(List.copyOf(services.keySet()));
        var service = Objects.requireNonNull(services.get(name));
        if (service.project && random.nextInt(8) == 0) {
            service.anonymous = !service.anonymous;
            return;
        }
        if (service.volumes.isEmpty()) {
            service.volumes.add(any(VOLUMES));
            return;
        }
        var mount = any(List.copyOf(service.volumes));
        var volume = ServiceFile.volume(mount);
        var target = ServiceFile.target(mount);
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> {
                services.remove(name);
                service.formerName = name;
                services.putIfAbsent(any(NAMES), service);
            }
            case 3 -> {
                service.volumes.remove(mount);
                mount(service, any(VOLUMES), target);
            }
            case 4 -> mount(service, any(VOLUMES), "/" + any(VOLUMES));
            case 5 -> mount(service, "inner", target + ServiceFile.NESTED);
            case 6 -> service.volumes.remove(mount);
            case 7 -> {
                service.volumes.remove(mount);
                mount(any(List.copyOf(services.values())), volume, target);
            }
            default -> {
                boolean external = !service.external.contains(volume);
                services.values().forEach(each -> {
                    each.external.remove(volume);
                    if (external) {
                        each.external.add(volume);
                    }
                });
            }
        }
    }

    /** Leaves a path that is taken as it is. */
    private static void mount(ServiceFile service, String volume, String target) {
        if (service.volumes.stream().map(ServiceFile::target).noneMatch(target::equals)) {
            service.volumes.add(target.equals(ServiceFile.target(volume)) ? volume : volume + ":" + target);
        }
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
