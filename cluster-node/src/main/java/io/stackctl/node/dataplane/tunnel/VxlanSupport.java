package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether this host lets the daemon create VXLAN devices. The check is repeated until it succeeds once. */
final class VxlanSupport {
    private static final Logger LOG = LoggerFactory.getLogger(VxlanSupport.class);

    private boolean supported;
    private String lastError = "";

    boolean isAvailable(HostProgram ip) {
        supported = supported || probe(ip);
        return supported;
    }

    private boolean probe(HostProgram ip) {
        long pid = ProcessHandle.current().pid();
        var device = TunnelDevice.PREFIX + "probe" + pid % 100_000;
        try {
            ip.runBatch(
                    List.of("link add " + device + " type vxlan id " + (1 + pid) + " dstport 1", "link del " + device));
            return true;
        } catch (IOException failure) {
            var text = String.valueOf(failure.getMessage());
            if (!text.equals(lastError)) {
                LOG.warn("containers on this node cannot reach containers on other nodes: {}", text);
                lastError = text;
            }
            return false;
        }
    }
}
