package io.stackctl.node.trust;

import io.stackctl.cluster.ClientId;
import io.stackctl.cluster.ClusterId;
import java.util.List;

/**
 * The subject of a client certificate, which an operator uses to call managers over the network. It is not a node and
 * cannot act as a server.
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
    public List<String> hosts() {
        return List.of(UNIT, id.value());
    }
}
