package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cluster.TrustRule;
import io.stackctl.wire.FederationCodec;
import io.stackctl.wire.proto.AddTrustRuleRequest;
import io.stackctl.wire.proto.ListTrustRulesRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.TrustRulesGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Adds, lists and removes trust rules, which let CI jobs exchange an OIDC token for a client certificate. Calls behave
 * as in {@link ClusterClient}.
 */
public final class TrustRuleClient {
    private final Channel channel;

    TrustRuleClient(Channel channel) {
        this.channel = channel;
    }

    /** Adds the rule, and returns the digest of the cluster's root certificate. */
    public String add(TrustRule rule, List<String> accepted) throws ClusterException, InterruptedException {
        var request = AddTrustRuleRequest.newBuilder()
                .addAllAccept(accepted)
                .setRequestId(UUID.randomUUID().toString());
        if (rule.restrictsTrigger()) {
            request.setRuleWithEventOrWorkflow(FederationCodec.toMessage(rule));
        } else {
            request.setRule(FederationCodec.toMessage(rule));
        }
        return Calls.withRetries(() -> stub().addTrustRule(request.build()).getRootDigest());
    }

    public List<TrustRule> list() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var rules = new ArrayList<TrustRule>();
            for (var message : stub().listTrustRules(ListTrustRulesRequest.getDefaultInstance())
                    .getRulesList()) {
                rules.add(FederationCodec.rule(message));
            }
            return rules;
        });
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> remove(List<String> names) throws ClusterException, InterruptedException {
        var request = RemoveContentsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNamesOrIds(names)
                .build();
        return Calls.withRetries(() -> stub().removeTrustRules(request)).getResultsList();
    }

    private TrustRulesGrpc.TrustRulesBlockingStub stub() {
        return TrustRulesGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
