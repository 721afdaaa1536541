package io.stackctl.simulation.operator;

import io.stackctl.cluster.Service;
import io.stackctl.cluster.Task;
import io.stackctl.schedule.SlotTasks;
import io.stackctl.simulation.engine.World;
import io.stackctl.simulation.invariant.Violation;
import io.stackctl.spec.Mode;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StoredReference;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.project.ProjectLifecycle;
import io.stackctl.wire.ArchiveCodec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares the services of one stack with what a file asks for. */
record RunningServices(World world, String stack) {
    boolean runs(String name, String image) {
        return world.service(name)
                .filter(service ->
                        unpinned(world.state.spec(service).container().image()).equals(image))
                .isPresent();
    }

    boolean matches(String name, ServiceFile wanted) {
        return runs(name, wanted.image)
                && world.service(name)
                        .map(world.state::spec)
                        .filter(spec ->
                                !(spec.mode() instanceof Mode.Replicated(int replicas)) || replicas == wanted.replicas)
                        .filter(spec -> spec.ports().stream()
                                        .mapToInt(port -> port.published().orElseThrow())
                                        .sum()
                                == wanted.port)
                        .filter(spec -> hasUpload(spec, wanted))
                        .isPresent();
    }

    void tasksAreCurrent(Service service) {
        var spec = world.state.spec(service);
        if (spec.mode() instanceof Mode.Replicated) {
            for (var task : world.state.tasks().of(service.id())) {
                boolean fills = task.occupiesSlot() && task.alive();
                Violation.unless(
                        !fills || spec.keepsTasksOf(world.state.spec(task.spec())),
                        "exit code 0, but %s has a task of another version",
                        service.name());
            }
        }
    }

    /** In a project, each slot has run since the deploy, and a one-shot service has completed. */
    void endedTasksRanAgain(Service service, Instant deploy) {
        var spec = world.state.spec(service);
        if (!ProjectLifecycle.applies(spec) || service.stopped() || spec.mode().onEachNode()) {
            return;
        }
        for (var slotTasks : SlotTasks.all(world.state.tasks().of(service.id()))) {
            Violation.unless(
                    !slotTasks.endedBy(deploy.minusMillis(1)),
                    "exit code 0, but %s did not start again",
                    service.name());
            Violation.unless(
                    !ProjectLifecycle.isOneShot(spec)
                            || slotTasks.occupants().stream().noneMatch(Task::alive),
                    "exit code 0, but %s has not completed",
                    service.name());
        }
    }

    List<Service> services() {
        return world.state
                .services()
                .values()
                .filter(service -> !service.removing()
                        && !service.preDeploy()
                        && ScopedClient.isOfAdminStack(service.name(), stack)
                        && !service.name().contains(StackModel.RUN))
                .toList();
    }

    /** Whether the spec mounts the wanted version of the project file, and the cluster still stores that version. */
    private boolean hasUpload(ServiceSpec spec, ServiceFile wanted) {
        var mounted = spec.container().configs().stream()
                .filter(ArchiveConfigs::isArchive)
                .findFirst();
        if (wanted.upload == 0 || mounted.isEmpty()) {
            return wanted.upload == 0 && mounted.isEmpty();
        }
        var version = ArchiveCodec.version(wanted.manifest());
        return mounted.get().version().equals(Optional.of(version))
                && world.state
                        .configs()
                        .values()
                        .anyMatch(config -> config.name().equals(mounted.get().name())
                                && config.version().equals(version));
    }

    /** Returns the name that a stored image was resolved from. */
    private static String unpinned(String image) {
        return image.startsWith(StoredReference.PREFIX)
                ? image.substring(StoredReference.PREFIX.length(), image.indexOf('@'))
                : image;
    }
}
