package io.stackctl.node.dataplane;

import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.NodePicture;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the MAC addresses of local containers that other nodes cannot derive. */
final class MacOverrides {
    private static final Logger LOG = LoggerFactory.getLogger(MacOverrides.class);

    private final Frames frames;
    private List<StandaloneAttachment> joined = List.of();
    private List<TaskInterface> tasks = List.of();
    private Optional<NodePicture> nodeState = Optional.empty();
    private Map<Ipv4Address, String> applied = Map.of();

    /** Redirects frames to those MAC addresses. */
    interface Frames {
        void lead(Map<Ipv4Address, String> real) throws IOException;
    }

    MacOverrides(Frames frames) {
        this.frames = frames;
    }

    /** Records the engine's complete current list. */
    synchronized void seen(List<StandaloneAttachment> joined, List<TaskInterface> tasks) {
        this.joined = List.copyOf(joined);
        this.tasks = List.copyOf(tasks);
        applyEntries(wanted());
    }

    /**
     * A task's IP address can be reassigned long before the engine is next polled, and the new owner would receive no
     * frames.
     */
    synchronized void update(NodePicture now) {
        nodeState = Optional.of(now);
        var wanted = wanted();
        if (!wanted.equals(applied)) {
            applyEntries(wanted);
        }
    }

    private Map<Ipv4Address, String> wanted() {
        var real = new TreeMap<Ipv4Address, String>();
        if (!tasks.isEmpty()) {
            var owners = nodeState.map(MacOverrides::owners);
            for (var place : tasks) {
                if (owners.map(known -> place.task().equals(known.get(place.address())))
                        .orElse(true)) {
                    real.put(place.address(), place.mac());
                }
            }
        }
        joined.forEach(one -> real.put(one.container().address(), one.mac()));
        return real;
    }

    private static Map<Ipv4Address, String> owners(NodePicture nodeState) {
        var owners = new HashMap<Ipv4Address, String>();
        for (var task : nodeState.tasks().values()) {
            task.addresses()
                    .forEach(given ->
                            owners.put(given.address(), task.key().task().value()));
        }
        return owners;
    }

    /** A failure is retried when the engine is next polled. */
    private void applyEntries(Map<Ipv4Address, String> real) {
        applied = real;
        try {
            frames.lead(real);
        } catch (IOException failure) {
            LOG.warn("other nodes cannot reach containers attached to networks on this node: {}", failure.getMessage());
        }
    }
}
