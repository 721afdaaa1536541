package io.stackctl.simulation.engine;

import io.stackctl.cluster.Phase;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Unwritten;
import io.stackctl.cluster.copy.StatusCopy;
import io.stackctl.mount.Mount;
import io.stackctl.simulation.engine.AgentDisk.Write;
import io.stackctl.spec.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What one task writes to its mount, and what its agent reports of that. As with {@code StorageWatch}, only the last report is complete. */
public final class TaskFiles {
    /** What a report says about storage. A report with a lower {@code number} was made earlier. */
    record Observation(
            int number,
            SortedMap<String, String> anonymous,
            SortedMap<String, String> written,
            SortedMap<String, Unwritten> unwritten,
            boolean exited) {
        Status addTo(Status status) {
            return StatusCopy.of(status)
                    .container(Optional.of("container"))
                    .exitCode(
                            Optional.of(status.phase() == Phase.FAILED ? 1 : 0).filter(_ -> exited))
                    .anonymousVolumes(anonymous)
                    .writtenStorage(written)
                    .unwritten(unwritten)
                    .build();
        }
    }

    private static final Duration CHANGES_MATTER = Duration.ofMinutes(30);

    public final Task task;
    public final ServiceSpec spec;
    final String storage;

    private final World world;
    private final Agent agent;
    private final Container container;
    private final Mount mount;
    private final SortedMap<String, String> written = new TreeMap<>();
    private final SortedMap<String, Unwritten> unwritten = new TreeMap<>();
    private AgentDisk.Directory directory = new AgentDisk.Directory();
    private Optional<Instant> start = Optional.empty();
    private int writesAtStart;
    private boolean knowsStart = true;
    private boolean exited;
    private int reports;
    private int delivered;

    TaskFiles(World world, Agent agent, Container container, Task task, ServiceSpec spec, Mount mount, String storage) {
        this.world = world;
        this.agent = agent;
        this.container = container;
        this.task = task;
        this.spec = spec;
        this.mount = mount;
        this.storage = storage;
    }

    /** The files that the program finds at its mount. */
    public List<Write> visible() {
        return Collections.unmodifiableList(directory.writes);
    }

    boolean isAnonymous() {
        return mount.place() == Mount.Place.ANONYMOUS;
    }

    boolean avoidsOverlap() {
        return !mount.concurrent()
                && (isAnonymous()
                        || (mount.place() == Mount.Place.PROJECT
                                && mount.writesData()
                                && spec.update().orderUnset()));
    }

    /** Returns false if the task cannot start yet. */
    boolean open() {
        Optional<AgentDisk.Directory> opened = agent.disk.open(this);
        opened.ifPresent(found -> directory = found);
        return opened.isPresent();
    }

    void start() {
        start = Optional.of(world.now);
        writesAtStart = directory.writes.size();
        if (changesMatter()) {
            unwritten.put(Images.DATA, Unwritten.SO_FAR);
        }
        writeIf(Images.Writes.AT_START);
        world.after(world.between(500, 60_000), () -> writeIf(Images.Writes.LATER));
        // The first look precedes the report that the task runs.
        world.after(Duration.ZERO, this::look);
    }

    private void writeIf(Images.Writes moment) {
        if (container.live()
                && !mount.readOnly()
                && Images.writes(Images.behavior(spec)).equals(Optional.of(moment))) {
            var write = new Write(task, spec, agent.node(), world.now);
            directory.writes.add(write);
            world.invariants.forEach(invariant -> invariant.written(world, write));
            agent.containers
                    .values()
                    .forEach(other ->
                            other.files.ifPresent(files -> world.after(world.between(100, 2_000), files::look)));
        }
    }

    void look() {
        if (container.live() && observe(Unwritten.SO_FAR)) {
            agent.become(task.key(), container, container.phase);
        }
    }

    /** Call this while the container is still live. */
    void end(Phase phase) {
        if (phase == Phase.SHUTDOWN) {
            writeIf(Images.Writes.AT_STOP);
        }
        knowsStart = phase != Phase.ORPHANED;
        exited = knowsStart;
        observe(Unwritten.BY_TASK);
        agent.disk.close(this).ifPresent(volume -> written.put(Images.DATA, volume));
    }

    /** Returns whether it has found anything new. */
    private boolean observe(Unwritten ifUnchanged) {
        var before = List.of(new TreeMap<>(written), new TreeMap<>(unwritten));
        boolean ofProject = mount.place() == Mount.Place.PROJECT;
        if (directory.hasData() && (ofProject || mount.writesData())) {
            written.put(Images.DATA, storage);
        }
        unwritten.clear();
        if (ofProject && !directory.hasData()) {
            unwritten.put(Images.DATA, Unwritten.ORIGINAL);
        } else if (changesMatter()
                && knowsStart
                && directory.writes.size() == writesAtStart
                && world.now.isBefore(start.orElseThrow().plus(CHANGES_MATTER))) {
            unwritten.put(Images.DATA, ifUnchanged);
        }
        return !before.equals(List.of(written, unwritten));
    }

    private boolean changesMatter() {
        return mount.writesData() && !mount.concurrent();
    }

    Observation report() {
        return new Observation(
                ++reports,
                new TreeMap<>(isAnonymous() ? Map.of(Images.DATA, storage) : Map.of()),
                new TreeMap<>(written),
                new TreeMap<>(unwritten),
                exited);
    }

    /** Returns false if a later report has overtaken this one, which a real session rules out. */
    boolean deliver(Observation observation) {
        delivered = Math.max(delivered, observation.number());
        return delivered == observation.number();
    }

    boolean isRecordedIn(Status status) {
        return status.writtenStorage().equals(written) && status.unwritten().equals(unwritten);
    }
}
