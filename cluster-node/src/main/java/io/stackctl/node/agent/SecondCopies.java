package io.stackctl.node.agent;

import io.stackctl.cluster.ServiceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * Finds the services for which this node lacks the memory to start a new task beside the old one. The node reports this
 * verdict and no numbers, so that changing usage rarely writes to the cluster's log. Used by one thread.
 */
final class SecondCopies {
    /** Left for the engine, the container's shim and the daemon while a task starts. */
    private static final long RESERVE_BYTES = 32L << 20;

    private List<ServiceId> tooLarge = List.of();

    /**
     * One release may replace all services at once, so their copies must fit together, and the smallest ones get the room.
     *
     * @param usage the bytes that the second copies of each service need; asked for only if most of the memory is in use
     */
    List<ServiceId> tooLarge(HostMemory memory, Supplier<SortedMap<ServiceId, Long>> usage) {
        long room = memory.available() - RESERVE_BYTES;
        var found = new ArrayList<ServiceId>();
        if (room < memory.total() - memory.available()) {
            for (var task : usage.get().entrySet().stream()
                    .sorted(Map.Entry.comparingByValue())
                    .toList()) {
                // Leaving the list takes some spare room, so that a service at the threshold does not flap.
                long margin = tooLarge.contains(task.getKey()) ? task.getValue() / 8 : 0;
                if (task.getValue() <= room - margin) {
                    room -= task.getValue();
                } else {
                    found.add(task.getKey());
                }
            }
        }
        tooLarge = found.stream().sorted().toList();
        return tooLarge;
    }

    /** The bytes that the copies of one batch need. A parallelism of 0 replaces all tasks at once. */
    static long ofBatch(long bytesPerTask, int localTasks, int parallelism) {
        int copies = parallelism == 0 ? localTasks : Math.min(localTasks, parallelism);
        return Math.min(bytesPerTask, Long.MAX_VALUE / copies) * copies;
    }
}
