package io.stackctl.node.store.transport;

import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Optional;

/** Decides which leaders a peer accepts. Raft itself would follow any leader with a newer term. */
public interface LeaderFilter {
    /** A caller's claim to leadership. */
    interface Claim {
        /** The caller is only a candidate. */
        long NONE = 0;

        /** Returns the term in which the caller is the leader, or {@link #NONE}. */
        long term() throws InvalidProtocolBufferException;
    }

    /**
     * Returns why a call from a leader or candidate is refused, as a phrase that is appended to this peer's name, such
     * as "is the only voter"; empty to accept the call.
     */
    Optional<String> refusal(String from, Claim claim) throws InvalidProtocolBufferException;
}
