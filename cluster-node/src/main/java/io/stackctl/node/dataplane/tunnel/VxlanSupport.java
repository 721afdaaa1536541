package io.stackctl.node.dataplane.tunnel;

import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks whether this host lets the daemon create VXLAN devices. The check is repeated until it succeeds once. */
final class VxlanSupport {
    private static final Logger LOG = LoggerFactory.getLogger(VxlanSupport.class);

    private boolean found;
    private String obstacle = "";

    boolean isThere(HostProgram ip) {
        found = found || probe(ip);
        return found;
    }

    private boolean probe(HostProgram ip) {
        long number = ProcessHandle.current().pid();
        var device = TunnelDevice.PREFIX + "probe" + number % 100_000;
        try {
            ip.doAll(List.of(
                    "link add " + device + " type vxlan id " + (1 + number) + " dstport 1", "link del " + device));
            return true;
        } catch (IOException cannot) {
            var text = String.valueOf(cannot.getMessage());
            if (!text.equals(obstacle)) {
                LOG.warn("containers on this node cannot reach containers on other nodes: {}", text);
                obstacle = text;
            }
            return false;
        }
    }
}
