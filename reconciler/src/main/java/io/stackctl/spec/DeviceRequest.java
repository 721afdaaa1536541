package io.stackctl.spec;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * A request to one of the engine's device drivers, usually for GPUs. The scheduler does not count these devices.
 *
 * @param driver empty for any driver that has the capabilities
 * @param count the number of devices; {@link #ALL} for all of them, and 0 if {@code ids} selects them
 */
public record DeviceRequest(
        String driver, int count, List<String> ids, List<String> capabilities, SortedMap<String, String> options) {
    public static final int ALL = -1;

    public DeviceRequest {
        ids = List.copyOf(ids);
        capabilities = List.copyOf(capabilities);
        options = Immutable.sorted((Map<String, String>) options);
    }
}
