package io.stackctl.node.trust;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import java.util.List;

/**
 * The subject of a client certificate, which an operator uses to call managers over the network. The certificate does
 * not identify a node and cannot be used as a server certificate.
 */
public record Operator(ClientId id, ClusterId cluster) implements CertificateHolder {
    static final String UNIT = "swarm-client";

    @Override
    public String unit() {
        return UNIT;
    }

    @Override
    public String name() {
        return id.value();
    }

    @Override
    public List<String> subjectAlternativeNames() {
        return List.of(UNIT, id.value());
    }
}
