package io.stackctl.node.volume.sync;

import io.stackctl.node.docker.EngineVolumes;
import io.stackctl.node.docker.EngineVolumes.MountingContainer;
import io.stackctl.node.docker.RuntimeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that no container can write volumes whose tasks have stopped. A paused or restarting container can. */
final class VolumeWriters {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeWriters.class);

    private VolumeWriters() {}

    /** Does not fail, because a copy that may lack later writes is still better than the previous one. */
    static boolean areKnownAbsent(EngineVolumes engine, List<String> volumes) {
        for (String volume : volumes) {
            try {
                List<String> writers = of(engine, volume);
                if (!writers.isEmpty()) {
                    LOG.warn(
                            "container {} can still write volume {} after its final copy",
                            String.join(", ", writers),
                            volume);
                    return false;
                }
            } catch (RuntimeFailure failure) {
                LOG.warn(
                        "cannot confirm that nothing writes volume {} after its final copy: {}",
                        volume,
                        failure.text());
                return false;
            }
        }
        return true;
    }

    private static List<String> of(EngineVolumes engine, String volume) throws RuntimeFailure {
        var users = new ArrayList<>(engine.mountingContainers(volume));
        Optional<EngineVolumes.Volume> found = engine.find(volume);
        if (found.isPresent()) {
            users.addAll(engine.bindingContainers(found.get().mountpoint()));
        }
        // A stopped engine has not recorded the exits of tasks, but the agent has seen their processes end.
        return users.stream()
                .filter(user -> engine.isOffline() ? user.isForeignWriter() : user.running() && user.readWrite())
                .map(MountingContainer::name)
                .toList();
    }
}
