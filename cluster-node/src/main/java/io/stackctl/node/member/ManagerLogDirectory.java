package io.stackctl.node.member;

import io.stackctl.cluster.Node;
import io.stackctl.node.member.identity.NodeConfig;
import io.stackctl.node.member.identity.NodeIdentity;
import io.stackctl.node.store.DataKeys;
import io.stackctl.node.store.DurableFiles;
import io.stackctl.node.store.StoreException;
import io.stackctl.node.trust.CertificateFiles;
import io.stackctl.node.trust.NodeCredentials;
import java.io.IOException;

/**
 * Prepares the Raft directory, which belongs to one incarnation of a manager, that is, one membership in the Raft
 * group.
 */
final class ManagerLogDirectory {
    private ManagerLogDirectory() {}

    /**
     * Deletes the Raft directory unless the node continues as the same manager. A worker has no log. A promoted node
     * starts with an empty log as a new voter, because it has forgotten its votes. This also applies to a manager that
     * was demoted and promoted again, even if it never learned that it was a worker in between.
     *
     * @return the node's identity from now on
     */
    static NodeIdentity prepare(NodeConfig config, NodeIdentity identity, DataKeys keys, NodeCredentials credentials)
            throws IOException, StoreException {
        boolean isManager = credentials.certificate().role() == Node.Role.MANAGER;
        int incarnation = credentials.certificate().subject().incarnation();
        if (isManager && incarnation <= identity.incarnation()) {
            return identity;
        }
        var data = config.dataDirectory();
        if (isManager) {
            // The certificate's key may be encrypted with a data key that is deleted with the directory.
            new CertificateFiles(data.resolve(Membership.CERTIFICATES)).write(credentials);
        }
        DurableFiles.remove(data.resolve(Membership.RAFT));
        keys.clear();
        if (!isManager) {
            DurableFiles.remove(data.resolve(Membership.IMAGES));
            return identity;
        }
        // Write this last, so that an interrupted attempt is repeated on the next start.
        var next = identity.withIncarnation(incarnation);
        next.write(data);
        return next;
    }
}
