package io.stackctl.node.member.peer;

import io.stackctl.cluster.Node;
import io.stackctl.node.trust.CertificateKeeper;
import io.stackctl.node.trust.NodeCertificate;
import java.util.function.Consumer;

/**
 * Reports a role change when a renewed certificate has another role or a newer incarnation, and reports the root
 * certificate's digest once the node's certificate chains to that root.
 *
 * @param managerIncarnation the node's current manager incarnation; 0 for a worker
 */
public record CertificateChangeListener(
        int managerIncarnation, Consumer<Node.Role> onRole, Consumer<String> onChainsToRoot)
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
    public void rootAdopted(String root) {
        onChainsToRoot.accept(root);
    }
}
