package io.stackctl.node.wiring;

import io.stackctl.node.agent.AgentFeatures;
import io.stackctl.node.agent.task.ImagePrefetch;
import io.stackctl.node.backup.agent.BackupCommands;
import io.stackctl.node.backup.restic.Restic;
import io.stackctl.node.image.agent.NodeImages;
import io.stackctl.node.volume.agent.DirectTransfers;
import io.stackctl.node.volume.agent.SyncCommands;
import io.stackctl.node.volume.agent.VolumeCommands;
import io.stackctl.node.volume.mirror.MirrorCache;

/** Creates the image, volume and backup features of an agent. */
public record AgentWiring(DirectTransfers transfers) implements AgentFeatures.Factory {
    @Override
    public AgentFeatures create(AgentFeatures.Context agent) {
        var mirrors = new MirrorCache();
        var syncs = new SyncCommands(agent.node(), agent.runtime(), agent.volumes(), transfers, mirrors);
        var backups = new BackupCommands(agent.runtime(), agent.volumes(), agent.processes(), mirrors);
        var prefetch = new ImagePrefetch(agent.runtime(), agent.images());
        var volumes =
                new VolumeCommands(agent.link(), agent.runtime(), agent.volumes(), transfers, backups, syncs, prefetch);
        return new AgentFeatures(new NodeImages(agent), volumes, Restic::version);
    }
}
