package io.stackctl.node.store;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Restates a candidate's request where jraft would refuse the only manager that can win after an interrupted change of
 * the voters. jraft still decides, and grants at most one vote per term.
 */
final class VoteRequests implements UnaryOperator<RequestVoteRequest> {
    private final NodeImpl node;
    private final NodeInternals internals;

    VoteRequests(Node node) {
        this.node = (NodeImpl) node;
        this.internals = new NodeInternals(node);
    }

    @Override
    public RequestVoteRequest apply(RequestVoteRequest request) {
        RequestVoteRequest restated = ignoringOwnRemoval(request);
        return request.getPreVote() ? fromKnownVoter(restated) : restated;
    }

    /**
     * A manager whose log ends with its removal cannot become a candidate, so it must not refuse the others for lacking that entry.
     * This is safe, because no entry from the removal on was committed with this manager's acknowledgment.
     */
    private RequestVoteRequest ignoringOwnRemoval(RequestVoteRequest request) {
        // Read first: if the log grows after this, jraft finds the candidate behind again.
        LogId own = internals.log().getLastLogId(false).copy();
        var candidate = new LogId(request.getLastLogIndex(), request.getLastLogTerm());
        boolean isUpToDate = internals
                .lastEntryBeforeRemoval()
                .filter(last -> candidate.compareTo(last) >= 0)
                .isPresent();
        return isUpToDate
                ? request.toBuilder()
                        .setLastLogIndex(own.getIndex())
                        .setLastLogTerm(own.getTerm())
                        .build()
                : request;
    }

    /**
     * jraft refuses a pre-vote to a candidate whose promotion this manager has missed. A pre-vote binds nobody, so it
     * is judged as that of a known voter. A manager with an empty log still refuses, because it may have lost entries.
     */
    private RequestVoteRequest fromKnownVoter(RequestVoteRequest request) {
        List<PeerId> voters = node.getCurrentConf().listPeers();
        boolean isKnown = voters.stream().anyMatch(voter -> voter.toString().equals(request.getServerId()));
        return isKnown || voters.isEmpty()
                ? request
                : request.toBuilder().setServerId(voters.getFirst().toString()).build();
    }
}
