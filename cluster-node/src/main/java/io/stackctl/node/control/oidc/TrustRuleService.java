package io.stackctl.node.control.oidc;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.RequestId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.request.Certificates;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.JoinToken;
import io.stackctl.plan.Consent;
import io.stackctl.policy.Permission;
import io.stackctl.wire.FederationCodec;
import io.stackctl.wire.proto.AddTrustRuleReply;
import io.stackctl.wire.proto.AddTrustRuleRequest;
import io.stackctl.wire.proto.ListTrustRulesReply;
import io.stackctl.wire.proto.ListTrustRulesRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.TrustRulesGrpc;

/** The gRPC endpoint that adds, lists and removes trust rules. */
public final class TrustRuleService extends TrustRulesGrpc.TrustRulesImplBase {
    private final Publisher publisher;
    private final ControlLoop loop;

    public TrustRuleService(Publisher publisher, ControlLoop loop) {
        this.publisher = publisher;
        this.loop = loop;
    }

    @Override
    public void addTrustRule(AddTrustRuleRequest request, StreamObserver<AddTrustRuleReply> observer) {
        Replies.respond(observer, () -> {
            var rule = FederationCodec.rule(
                    request.hasRuleWithEventOrWorkflow() ? request.getRuleWithEventOrWorkflow() : request.getRule());
            var problem =
                    rule.problem().or(() -> Permission.problem(rule.grant().allowances()));
            if (problem.isPresent()) {
                throw Status.INVALID_ARGUMENT.withDescription(problem.get()).asException();
            }
            Replies.await(loop.submit(new FederationRequests.AddRule(
                    new RequestId(request.getRequestId()), rule, new Consent(request.getAcceptList(), ""))));
            return AddTrustRuleReply.newBuilder()
                    .setRootDigest(JoinToken.digestInHex(
                            Certificates.trust(publisher.state()).root()))
                    .build();
        });
    }

    @Override
    public void listTrustRules(ListTrustRulesRequest request, StreamObserver<ListTrustRulesReply> observer) {
        Replies.respond(
                observer,
                () -> ListTrustRulesReply.newBuilder()
                        .addAllRules(Certificates.trust(publisher.state()).federation().rules().stream()
                                .map(FederationCodec::toMessage)
                                .toList())
                        .build());
    }

    @Override
    public void removeTrustRules(RemoveContentsRequest request, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> {
            var names = request.getNamesOrIdsList();
            var unknown = Replies.await(
                    loop.submit(new FederationRequests.RemoveRules(new RequestId(request.getRequestId()), names)));
            var reply = RemoveContentsReply.newBuilder();
            for (var name : names) {
                var result = RemovedContentMessage.newBuilder().setNameOrId(name);
                reply.addResults(unknown.contains(name) ? result.setError("no such trust rule: " + name) : result);
            }
            return reply.build();
        });
    }
}
