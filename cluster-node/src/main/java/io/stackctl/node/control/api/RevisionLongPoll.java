package io.stackctl.node.control.api;

import io.stackctl.cluster.Revision;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.wire.proto.AwaitRevisionReply;
import io.stackctl.wire.proto.AwaitRevisionRequest;

/** Long poll for a newer revision, so that a client refreshes its display only when the cluster has changed. */
final class RevisionLongPoll {
    private RevisionLongPoll() {}

    static AwaitRevisionReply await(Publisher publisher, AwaitRevisionRequest message) throws InterruptedException {
        var newest = publisher.after(new Revision(message.getKnown()), PollIntervals.NEWS);
        return AwaitRevisionReply.newBuilder()
                .setRevision(newest.state().revision().value())
                .build();
    }
}
