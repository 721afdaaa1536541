package io.stackctl.node.dataplane;

import io.stackctl.node.docker.StandaloneAttachment;
import io.stackctl.node.docker.TaskInterface;
import io.stackctl.spec.Ipv4Address;
import io.stackctl.view.DesiredNodeState;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the MAC addresses of local containers that other nodes cannot derive from the container's IP address. */
final class MacOverrides {
    private static final Logger LOG = LoggerFactory.getLogger(MacOverrides.class);

    private final FrameRedirect frames;
    private List<StandaloneAttachment> attachments = List.of();
    private List<TaskInterface> tasks = List.of();
    private Optional<DesiredNodeState> nodeState = Optional.empty();
    private Map<Ipv4Address, String> applied = Map.of();

    /** Redirects the frames for each IP address to the given MAC address. */
    interface FrameRedirect {
        void redirect(Map<Ipv4Address, String> macByAddress) throws IOException;
    }

    MacOverrides(FrameRedirect frames) {
        this.frames = frames;
    }

    /**
     * Replaces the known interfaces of standalone containers and tasks with those that the engine currently reports.
     */
    synchronized void setInterfaces(List<StandaloneAttachment> attachments, List<TaskInterface> tasks) {
        this.attachments = List.copyOf(attachments);
        this.tasks = List.copyOf(tasks);
        applyEntries(desiredEntries());
    }

    /**
     * Removes the overrides of reassigned IP addresses. A task's address can be reassigned long before the engine is
     * next polled, and the new owner would receive no frames.
     */
    synchronized void update(DesiredNodeState latest) {
        nodeState = Optional.of(latest);
        var desired = desiredEntries();
        if (!desired.equals(applied)) {
            applyEntries(desired);
        }
    }

    private Map<Ipv4Address, String> desiredEntries() {
        var macByAddress = new TreeMap<Ipv4Address, String>();
        if (!tasks.isEmpty()) {
            var owners = nodeState.map(MacOverrides::owners);
            for (var taskInterface : tasks) {
                if (owners.map(known -> taskInterface.task().equals(known.get(taskInterface.address())))
                        .orElse(true)) {
                    macByAddress.put(taskInterface.address(), taskInterface.mac());
                }
            }
        }
        attachments.forEach(
                attachment -> macByAddress.put(attachment.container().address(), attachment.mac()));
        return macByAddress;
    }

    private static Map<Ipv4Address, String> owners(DesiredNodeState nodeState) {
        var owners = new HashMap<Ipv4Address, String>();
        for (var task : nodeState.tasks().values()) {
            task.addresses().forEach(assigned -> owners.put(assigned.address(), task.containerTask()));
        }
        return owners;
    }

    /** A failure is retried when the engine is next polled. */
    private void applyEntries(Map<Ipv4Address, String> macByAddress) {
        applied = macByAddress;
        try {
            frames.redirect(macByAddress);
        } catch (IOException failure) {
            LOG.warn("other nodes cannot reach containers attached to networks on this node: {}", failure.getMessage());
        }
    }
}
