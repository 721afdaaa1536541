package io.stackctl.cli.client.state;

import io.stackctl.storage.KeptNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A named volume and its state on each node that has data for it.
 *
 * @param stack the stack that owns it; empty for none
 * @param services the services that mount it
 */
public record VolumeState(
        String name, String stack, List<String> services, List<Copy> copies, Optional<VolumeStandby> standby) {
    public VolumeState {
        services = List.copyOf(services);
        copies = List.copyOf(copies);
    }

    /** Whether the copy is earlier data that a move, a failover or a restore kept, and that no service uses. */
    public boolean isLeftover(Copy copy) {
        return copy.status().equals("old") || (name.contains(KeptNames.REPLACED_INFIX) && services.isEmpty());
    }

    /** The standby's copy is not an engine volume, so it is not among {@link #copies}. */
    public Optional<VolumeStandby.Copy> standbyCopy() {
        return standby.flatMap(VolumeStandby::copy);
    }

    /**
     * The volume on one node.
     *
     * @param status current, old, incomplete, moving, receiving or untracked
     * @param details empty if the node did not respond or does not have the volume
     * @param redundant whether the copy is known to have no writes of its own
     */
    public record Copy(
            String nodeId,
            String hostname,
            String status,
            boolean responded,
            Optional<Details> details,
            boolean redundant) {

        public boolean isCurrent() {
            return status.equals("current") || status.equals("moving");
        }

        public Optional<Long> size() {
            return details.flatMap(Details::size);
        }

        /** Empty if the size was not measured, or the node runs a version before 1.2.0. */
        public Optional<Instant> lastWrite() {
            return details.flatMap(Details::lastWrite);
        }

        public Map<String, String> labels() {
            return details.map(Details::labels).orElse(Map.of());
        }

        public String driver() {
            return details.map(Details::driver).orElse("local");
        }
    }

    /** What the node's engine reports. {@code size} is in bytes on disk, and empty if it was not measured. */
    public record Details(
            String driver,
            String mountpoint,
            String createdAt,
            Map<String, String> labels,
            Map<String, String> options,
            Optional<Long> size,
            Optional<Instant> lastWrite) {}
}
