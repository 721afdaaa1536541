package io.stackctl.cli.compose;

import io.stackctl.cli.binds.GitClone;
import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cluster.DeployRecord;
import io.stackctl.mount.Mounts;
import io.stackctl.plan.Checkout;
import io.stackctl.spec.AnonymousVolumes;
import io.stackctl.spec.MountSpec;
import io.stackctl.spec.RunOnce;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import io.stackctl.spec.project.ProjectLabels;
import io.stackctl.template.TerminalText;
import io.stackctl.view.RememberedDeploys;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a project that is named after its directory from starting again on empty volumes when that directory is renamed.
 *
 * @param stack the project as it would be deployed, with its origin labels
 * @param defined the short names of its services, including inactive ones
 */
record RenamedProject(StackSpec stack, Set<String> defined, Path directory) {
    /** Fails if the stack is new, and another stack with data seems to be this project under its former name. */
    void refuse(ClusterClient client, List<RememberedDeploys> remembered, boolean personPresent)
            throws CommandException, ClusterException, InterruptedException {
        if (stack.services().isEmpty()
                || remembered.stream().anyMatch(own -> own.stack().equals(stack.name()))
                || client.stack(stack.name()).isPresent()) {
            return;
        }
        for (RememberedDeploys other : remembered) {
            Optional<String> volume = volumeLeftBehind(other.stack(), other.volumes().stream());
            if (volume.isPresent() && other.sources().stream().anyMatch(this::isThisProject)) {
                throw refusal(other.stack(), volume.get());
            }
        }
        var stacks = client.services(Optional.empty(), List.of()).services().stream()
                .filter(service -> service.stackName().isPresent()
                        && !service.service().removing()
                        && RunOnce.source(service.spec()).isEmpty())
                .collect(Collectors.groupingBy(
                        service -> service.stackName().orElseThrow(), TreeMap::new, Collectors.toList()));
        for (var other : stacks.entrySet()) {
            String name = other.getKey();
            Optional<String> volume = volumeLeftBehind(
                    name, other.getValue().stream().flatMap(service -> writtenVolumes(service.spec())));
            if (volume.isPresent()
                    && other.getValue().stream()
                            .allMatch(service -> defined.contains(service.shortName())
                                    && hasMovedFrom(name, origin(service.spec()), personPresent))) {
                throw refusal(name, volume.get());
            }
        }
    }

    private boolean isThisProject(DeployRecord.Source source) {
        return source.project()
                && source.namedAfterDirectory()
                && source.directory().isPresent()
                && source.directory().equals(GitClone.pathOf(directory))
                && GitClone.containing(directory)
                        .filter(clone -> new Checkout(clone.remotes(), List.of()).isKnownAs(source.remotes()))
                        .isPresent();
    }

    private CommandException refusal(String name, String volume) {
        return CommandException.error("this project seems to be deployed as the stack " + name
                + ", but its directory now names it " + stack.name() + "; nothing was changed"
                + "\nA new stack would start without the data in " + TerminalText.singleLine(volume)
                + "\nTo keep the data, add to the compose file:  name: " + name
                + "\nFor a new stack, deploy once with COMPOSE_PROJECT_NAME=" + stack.name());
    }

    /** Returns a volume that is named after the other stack, that it writes, and that this stack would not mount. */
    private Optional<String> volumeLeftBehind(String other, Stream<String> volumes) {
        Set<String> kept = stack.services().stream()
                .flatMap(RenamedProject::writtenVolumes)
                .collect(Collectors.toSet());
        return volumes.filter(name -> name.startsWith(other + "_") && !kept.contains(name))
                .findFirst();
    }

    private static Stream<String> writtenVolumes(ServiceSpec spec) {
        return AnonymousVolumes.mounts(spec).stream()
                .flatMap(mount -> mount instanceof MountSpec.Volume volume
                                && Mounts.of(spec, mount).writesData()
                        ? volume.name().stream()
                        : Stream.empty());
    }

    /** Whether the other stack was deployed from a directory beside this one that no longer exists. */
    private boolean hasMovedFrom(String other, String otherOrigin, boolean personPresent) {
        String origin = origin(stack.services().getFirst());
        if (otherOrigin.equals(origin) && origin.endsWith("/")) {
            // The root of a clone has the same origin under any name, and scripts deploy previews from such clones.
            return personPresent && !hasSibling(other);
        }
        int nameStart = otherOrigin.lastIndexOf('/') + 1;
        if (nameStart == 0 || !otherOrigin.substring(0, nameStart).equals(origin.replaceFirst("[^/]*$", ""))) {
            return false;
        }
        String former = otherOrigin.substring(nameStart);
        return ComposeInput.nameOfDirectory(former).equals(other) && !hasSibling(former);
    }

    /** The name comes from a label, so it need not be a valid path. */
    private boolean hasSibling(String name) {
        return new File(directory.toFile().getParentFile(), name).exists();
    }

    private static String origin(ServiceSpec spec) {
        return spec.labels().getOrDefault(ProjectLabels.ORIGIN, "");
    }
}
