package io.stackctl.node.docker.volume;

import io.stackctl.cluster.Limits;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.EngineVolumes.Volume;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Lists the engine's named volumes for the node's description. */
public final class VolumeInventory {
    /**
     * The names of the volumes, in order.
     *
     * @param shared those that are not on this node's disk, such as NFS exports. The spec of a service that declares one
     *     as external does not show that, so the service would otherwise be tied to one node
     * @param local the others. While the node is down, nothing else shows that such a volume is not new
     */
    public record Names(List<String> shared, List<String> local) {}

    /**
     * Listing volumes calls every volume plugin, so it is repeated less often than the rest of the node description.
     */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(20);

    private final EngineHttp http;
    private volatile Names names = new Names(List.of(), List.of());
    private volatile Deadline nextRefresh = Deadline.expired();

    public VolumeInventory(EngineHttp http) {
        this.http = http;
    }

    public Names names() {
        if (nextRefresh.hasExpired()) {
            nextRefresh = Deadline.after(REFRESH_INTERVAL);
            try {
                names = read(http.call(EngineCall.get("volumes").withTimeout(EngineLimits.DESCRIBE_TIMEOUT)));
            } catch (RuntimeFailure _) {
                // A plugin that does not respond must not make the node unusable: keep the last result.
            }
        }
        return names;
    }

    static Names read(JsonNode listing) {
        List<Volume> volumes = DockerVolumes.named(listing);
        return new Names(names(volumes, volume -> !volume.onNodeDisk()), names(volumes, Volume::onNodeDisk));
    }

    private static List<String> names(List<Volume> volumes, Predicate<Volume> wanted) {
        return volumes.stream()
                .filter(wanted)
                .map(Volume::name)
                .sorted()
                .limit(Limits.REPORTED_VOLUMES)
                .toList();
    }
}
