package io.stackctl.node.agent.link;

import io.grpc.Channel;
import io.stackctl.wire.proto.MembershipUpdate;
import java.util.Optional;
import java.util.function.Supplier;

/** Selects the manager that an agent connects to. Owns the channels that it returns. */
public interface ManagerChannels {
    /** Returns the channel to the selected manager, which stays the same until {@link #failed} or {@link #declined}. */
    Channel current();

    /** Reports a failed session. {@code leader} is the HOST:PORT that the manager redirected to. */
    void failed(Optional<String> leader);

    /** Reports that no session began, usually because the manager is not the leader. A working connection may be kept. */
    default void declined(Optional<String> leader) {
        failed(leader);
    }

    /** Receives the node's role and the managers' addresses from a manager. */
    void membershipReceived(MembershipUpdate membership);

    /** Always uses the same manager, such as the manager in this process. */
    static ManagerChannels fixed(Supplier<? extends Channel> channel) {
        return new ManagerChannels() {
            @Override
            public Channel current() {
                return channel.get();
            }

            @Override
            public void failed(Optional<String> leader) {
                // There is no other manager to try.
            }

            @Override
            public void membershipReceived(MembershipUpdate membership) {
                // The node is its own manager and already has this information.
            }
        };
    }
}
