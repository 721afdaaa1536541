package io.stackctl.node.control.request;

import io.stackctl.node.control.loop.Request;
import io.stackctl.node.control.loop.SafeMode;

/**
 * The requests that a leader in safe mode accepts: removals, and the requests that a manager needs in order to start.
 */
public final class SafeModeRequests implements SafeMode {
    @Override
    public boolean permits(Request<?> request) {
        if (request instanceof PartOfStack<?> part) {
            return permits(part.request());
        }
        return request instanceof StackRequests.Remove
                || request instanceof OrderedRequests.Remove
                || request instanceof ServiceRequests.Remove
                || request instanceof NetworkRequests.Remove
                || request instanceof ContentRequests.Remove
                || request instanceof InitializeCluster
                || request instanceof ForceNewCluster;
    }
}
