package io.stackctl.node.member;

import io.stackctl.cluster.Change;
import io.stackctl.cluster.ClusterState;
import io.stackctl.node.control.request.RestoredState;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.FatalExit;
import io.stackctl.node.store.Peer;
import io.stackctl.node.store.ShortenedLog;
import io.stackctl.node.store.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Treats the intact part of the only manager's Raft log like a restored backup, if the log has lost changes. The nodes
 * then follow the manager again, and it does not rely on what it knew about transfers and standbys.
 */
final class LostChanges {
    private static final Logger LOG = LoggerFactory.getLogger(LostChanges.class);

    private LostChanges() {}

    /** Call this before the store starts. Does nothing if the log is complete. */
    static void recover(Path dataDirectory, DataKeys keys, Peer self, FatalExit fatal)
            throws IOException, StoreException {
        if (knowsOtherManagers(dataDirectory)) {
            return;
        }
        if (ShortenedLog.continueAlone(
                dataDirectory.resolve(Membership.RAFT), keys, self, fatal, LostChanges::successor)) {
            LOG.warn(
                    "the cluster continues from the intact part of its Raft log, as after a restore. Repeat your latest"
                            + " deploys, and check `stackctl volume ls`; see docs/reference/operations.md#after-a-power-cut");
        }
    }

    /** The lost changes may have promoted other managers, which still have them. The agent keeps its own list. */
    private static boolean knowsOtherManagers(Path dataDirectory) throws IOException {
        Path managers = dataDirectory.resolve(Membership.MANAGERS);
        return Files.exists(managers) && Files.readAllLines(managers).size() > 1;
    }

    private static ClusterState successor(ClusterState intact) {
        return RestoredState.afterLostChanges(intact)
                .with(new Change.PutSettings(ClusterRestore.settings(intact, Optional.empty())));
    }
}
