package io.stackctl.node.member.peer;

import io.stackctl.cluster.Node;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCertificate;
import java.util.function.Consumer;

/**
 * Forwards certificate renewals as role changes and root confirmations.
 *
 * @param managerIncarnation the node's current manager incarnation; 0 for a worker
 */
public record CertificateChangeListener(
        int managerIncarnation, Consumer<Node.Role> onRole, Consumer<String> onCertified)
        implements CertificateKeeper.Listener {
    @Override
    public void renewed(NodeCertificate certificate) {
        boolean isManager = certificate.role() == Node.Role.MANAGER;
        boolean newIncarnation =
                isManager && managerIncarnation < certificate.subject().incarnation();
        if (isManager != managerIncarnation > 0 || newIncarnation) {
            onRole.accept(certificate.role());
        }
    }

    @Override
    public void certified(String root) {
        onCertified.accept(root);
    }
}
