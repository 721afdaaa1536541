package io.stackctl.node.docker.volume;

import io.stackctl.cluster.Limits;
import io.stackctl.node.docker.EngineLimits;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.node.docker.http.EngineCall;
import io.stackctl.node.docker.http.EngineHttp;
import io.stackctl.spec.MountSpec;
import io.stackctl.wire.retry.Deadline;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Lists the engine's volumes that are not on this node's disk, such as NFS exports. If a service declares such a volume
 * as external, its spec does not show that the volume is shared, so without this list the service would be tied to one
 * node.
 */
public final class SharedVolumes {
    /**
     * Listing volumes calls every volume plugin, so it is repeated less often than the rest of the node description.
     */
    private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(20);

    private final EngineHttp http;
    private volatile List<String> names = List.of();
    private volatile Deadline nextRefresh = Deadline.expired();

    public SharedVolumes(EngineHttp http) {
        this.http = http;
    }

    public List<String> names() {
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

    static List<String> read(JsonNode listing) {
        return listing.path("Volumes")
                .valueStream()
                .filter(volume -> !volume.path("Driver").asString("").equals(MountSpec.LOCAL)
                        || volume.path("Options").has("device"))
                .map(volume -> volume.path("Name").asString(""))
                .sorted()
                .limit(Limits.SHARED_VOLUMES)
                .toList();
    }
}
