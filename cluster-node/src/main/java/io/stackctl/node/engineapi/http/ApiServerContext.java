package io.stackctl.node.engineapi.http;

import io.stackctl.node.dataplane.ingress.BufferBudget;
import io.stackctl.node.io.EventLoops;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state shared by all connections of the API server.
 *
 * @param streamBudget limits the bytes buffered by hijacked (raw) connections
 */
record ApiServerContext(EventLoops loops, EngineAddress engine, Endpoints endpoints, BufferBudget streamBudget) {
    private static final Logger LOG = LoggerFactory.getLogger(ApiServer.class);

    void report(String message, Throwable cause) {
        LOG.warn("{}", message, cause);
    }
}
