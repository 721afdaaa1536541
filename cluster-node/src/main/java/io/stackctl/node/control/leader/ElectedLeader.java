package io.stackctl.node.control.leader;

import io.grpc.Channel;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.limits.PollIntervals;
import io.stackctl.node.store.transport.PeerChannels;
import io.stackctl.wire.retry.Deadline;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Provides a channel to the current leader. Waits during an election, because most callers would only retry. */
public final class ElectedLeader implements Forwarding.Leaders {
    private final NodeId self;
    private final Supplier<Optional<NodeId>> leader;
    private final PeerChannels channels;
    private final Pause pause;

    /** The pause between two checks for a leader. */
    public interface Pause {
        Pause REAL = () -> TimeUnit.NANOSECONDS.sleep(PollIntervals.LEADER_WAIT.toNanos());

        void sleep() throws InterruptedException;
    }

    /**
     * Creates the leader lookup.
     *
     * @param leader the leader as known to this manager, which may be the leader itself
     */
    public ElectedLeader(NodeId self, Supplier<Optional<NodeId>> leader, PeerChannels channels, Pause pause) {
        this.self = self;
        this.leader = leader;
        this.channels = channels;
        this.pause = pause;
    }

    @Override
    public Optional<Channel> await() throws InterruptedException {
        var deadline = Deadline.after(LeaderLimits.LEADER_TIMEOUT);
        while (true) {
            var current = leader.get();
            // This manager may have been elected while waiting, in which case no other leader will appear.
            if (current.equals(Optional.of(self)) || deadline.hasExpired()) {
                return Optional.empty();
            }
            var found = current.flatMap(channels::channelTo);
            if (found.isPresent()) {
                return found.map(channel -> channel);
            }
            pause.sleep();
        }
    }

    @Override
    public boolean hasChanged(Channel channel) {
        return leader.get()
                .map(current -> current.equals(self)
                        || channels.channelTo(current).filter(channel::equals).isEmpty())
                .orElse(false);
    }
}
