package io.stackctl.node.agent.condition;

import io.stackctl.cluster.reason.Advice;
import io.stackctl.node.docker.ContainerRuntime;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.io.DiskUsage;
import io.stackctl.wire.retry.Deadline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the space and inodes of the daemon's data directory and of the engine's directories. */
public final class DiskCheck {
    private static final String REMEDY = "delete files there, such as unused images and container logs";

    private final Path dataDirectory;
    private final ContainerRuntime runtime;
    private final ReentrantLock queryLock = new ReentrantLock();

    /** The last known value is kept while the engine is unresponsive, which a full disk can cause. */
    private volatile List<Path> engineDirectories = List.of();

    private Deadline nextQueryAt = Deadline.expired();

    public DiskCheck(Path dataDirectory, ContainerRuntime runtime) {
        this.dataDirectory = dataDirectory;
        this.runtime = runtime;
    }

    public Optional<Advice> checkLow() throws IOException, InterruptedException {
        return find(
                        DiskUsage::lowOnSpace,
                        DiskUsage::lowOnInodes,
                        "little space is left for ",
                        "few inodes are left for ")
                .map(problem -> Advice.of(problem, REMEDY));
    }

    public Optional<Advice> checkFull() throws IOException, InterruptedException {
        return find(DiskUsage::outOfSpace, DiskUsage::outOfInodes, "no space is left for ", "no inodes are left for ")
                .map(problem -> Advice.of(problem + ", so the node gets no new tasks", REMEDY));
    }

    private Optional<String> find(
            Predicate<DiskUsage> lacksSpace, Predicate<DiskUsage> lacksInodes, String spacePrefix, String inodesPrefix)
            throws IOException, InterruptedException {
        var withoutSpace = new ArrayList<String>();
        var withoutInodes = new ArrayList<String>();
        for (var directory : directories()) {
            var usage = DiskUsage.of(directory);
            if (lacksSpace.test(usage)) {
                withoutSpace.add(directory.toString());
            } else if (lacksInodes.test(usage)) {
                withoutInodes.add(directory.toString());
            }
        }
        var parts = new ArrayList<String>();
        if (!withoutSpace.isEmpty()) {
            parts.add(spacePrefix + String.join(" and ", withoutSpace));
        }
        if (!withoutInodes.isEmpty()) {
            parts.add(inodesPrefix + String.join(" and ", withoutInodes));
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", parts));
    }

    /**
     * Returns the directories to check. Omits an engine directory that is not visible, as for a daemon in a
     * container.
     */
    private List<Path> directories() throws InterruptedException {
        queryEngine();
        var visible = engineDirectories.stream()
                .filter(directory -> directory.toFile().isDirectory());
        return Stream.concat(Stream.of(dataDirectory), visible).distinct().toList();
    }

    private void queryEngine() throws InterruptedException {
        queryLock.lockInterruptibly();
        try {
            if (nextQueryAt.hasExpired()) {
                var pause = ConditionLimits.ENGINE_DIRECTORY_INTERVAL;
                try {
                    var engine = runtime.describe();
                    engineDirectories = Stream.concat(engine.rootDirectory().stream(), engine.imageDirectory().stream())
                            .toList();
                } catch (RuntimeFailure _) {
                    pause = ConditionLimits.ENGINE_DIRECTORY_RETRY_DELAY;
                }
                nextQueryAt = Deadline.after(pause);
            }
        } finally {
            queryLock.unlock();
        }
    }
}
