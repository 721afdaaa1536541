package io.stackctl.node.member.peer;

import io.stackctl.cluster.Node;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCertificate;
import java.util.function.Consumer;

/**
 * Forwards certificate renewals as role changes and root confirmations.
 *
 * @param managing the node's current manager incarnation; 0 for a worker
 */
public record CertificateChangeListener(int managing, Consumer<Node.Role> onRole, Consumer<String> onCertified)
        implements CertificateKeeper.Listener {
    @Override
    public void renewed(NodeCertificate certificate) {
        boolean manages = certificate.role() == Node.Role.MANAGER;
        boolean another = manages && managing < certificate.subject().incarnation();
        if (manages != managing > 0 || another) {
            onRole.accept(certificate.role());
        }
    }

    @Override
    public void certified(String root) {
        onCertified.accept(root);
    }
}
