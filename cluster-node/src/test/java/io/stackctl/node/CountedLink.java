package io.stackctl.node;

import io.stackctl.node.agent.link.ManagerLink;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the sessions that an agent opens. */
record CountedLink(ManagerLink link, AtomicInteger sessions) implements ManagerLink {
    @Override
    public Session open() throws LinkBroken {
        sessions.incrementAndGet();
        return link.open();
    }

    @Override
    public LogSink publishLogs() throws LinkBroken {
        return link.publishLogs();
    }

    @Override
    public CommandStream openCommand() throws LinkBroken {
        return link.openCommand();
    }
}
