package io.stackctl.node.control.notify;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.stackctl.cluster.ClusterProblem;
import io.stackctl.cluster.Grant;
import io.stackctl.cluster.RequestId;
import io.stackctl.cluster.Webhook;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.control.loop.RandomIds;
import io.stackctl.node.control.rpc.Replies;
import io.stackctl.node.trust.Principal;
import io.stackctl.wire.ProblemCodec;
import io.stackctl.wire.WebhookCodec;
import io.stackctl.wire.proto.AddWebhookReply;
import io.stackctl.wire.proto.AddWebhookRequest;
import io.stackctl.wire.proto.ListProblemsReply;
import io.stackctl.wire.proto.ListProblemsRequest;
import io.stackctl.wire.proto.ListWebhooksReply;
import io.stackctl.wire.proto.ListWebhooksRequest;
import io.stackctl.wire.proto.RemoveContentsReply;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.TestWebhookReply;
import io.stackctl.wire.proto.TestWebhookRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import io.stackctl.wire.web.WebhookUrl;
import java.time.Instant;
import java.util.Optional;

/** The gRPC endpoint that lists problems, and adds, lists, removes and tests webhooks. */
public final class WebhookService extends WebhooksGrpc.WebhooksImplBase {
    private final Publisher publisher;
    private final ControlLoop loop;
    private final ProblemMonitor problems;
    private final WebhookSender sender = new WebhookSender(System.getenv(), NotifyLimits.DEFAULT.postTimeout());

    public WebhookService(Publisher publisher, ControlLoop loop, ProblemMonitor problems) {
        this.publisher = publisher;
        this.loop = loop;
        this.problems = problems;
    }

    @Override
    public void listProblems(ListProblemsRequest request, StreamObserver<ListProblemsReply> observer) {
        Grant grant = Principal.current().grant();
        Replies.respond(
                observer, () -> ProblemCodec.toMessage(problems.current().visibleTo(grant)));
    }

    @Override
    public void addWebhook(AddWebhookRequest request, StreamObserver<AddWebhookReply> observer) {
        Replies.respond(observer, () -> {
            var name = request.getName();
            refuseIf(Webhook.nameProblem(name).or(() -> WebhookUrl.problem(request.getUrl())));
            var state = publisher.state();
            if (state.settings().id().isEmpty()) {
                throw Replies.noLeader();
            }
            var webhook = Webhook.of(
                    name,
                    WebhookCodec.type(request.getType(), request.getExtendedType()),
                    WebhookSender.encryptUrl(state, name, request.getUrl()));
            Replies.await(loop.submit(new WebhookRequests.Add(new RequestId(request.getRequestId()), webhook)));
            return AddWebhookReply.getDefaultInstance();
        });
    }

    @Override
    public void listWebhooks(ListWebhooksRequest request, StreamObserver<ListWebhooksReply> observer) {
        Replies.respond(observer, () -> {
            var reply = ListWebhooksReply.newBuilder();
            publisher
                    .state()
                    .webhooks()
                    .forEach(webhook -> reply.addWebhooks(
                            WebhookCodec.toMessage(webhook).toBuilder().clearSealedUrl()));
            return reply.build();
        });
    }

    @Override
    public void removeWebhooks(RemoveContentsRequest request, StreamObserver<RemoveContentsReply> observer) {
        Replies.respond(observer, () -> {
            var names = request.getNamesOrIdsList();
            for (var name : names) {
                refuseIf(Webhook.nameProblem(name));
            }
            var unknown = Replies.await(
                    loop.submit(new WebhookRequests.Remove(new RequestId(request.getRequestId()), names)));
            var reply = RemoveContentsReply.newBuilder();
            for (var name : names) {
                var result = RemovedContentMessage.newBuilder().setNameOrId(name);
                reply.addResults(unknown.contains(name) ? result.setError(noSuchWebhook(name)) : result);
            }
            return reply.build();
        });
    }

    @Override
    public void testWebhook(TestWebhookRequest request, StreamObserver<TestWebhookReply> observer) {
        Replies.respond(observer, () -> {
            var name = request.getName();
            refuseIf(Webhook.nameProblem(name));
            var state = publisher.state();
            var webhook = state.webhooks().get(name).orElseThrow(() -> Replies.notFound(noSuchWebhook(name)));
            var test = new ClusterProblem(
                    NotificationBodies.TEST,
                    NotificationBodies.TEST,
                    0,
                    "stackctl",
                    "",
                    "notifications reach this webhook");
            var failure = sender.send(
                    state, webhook, new Webhook.Notification(new RandomIds().next(), false, test, Instant.now()));
            if (failure.isPresent()) {
                throw Status.FAILED_PRECONDITION
                        .withDescription("the leader cannot post to webhook " + name + ": "
                                + failure.get().reason())
                        .asException();
            }
            if (!withoutStaleError(webhook).equals(webhook)) {
                Replies.await(loop.submit(new WebhookRequests.UpdateQueue(
                        new RequestId(new RandomIds().next()), name, (stored, _) -> withoutStaleError(stored))));
            }
            return TestWebhookReply.getDefaultInstance();
        });
    }

    /** After a notification was dropped, no retry will clear its error. */
    private static Webhook withoutStaleError(Webhook webhook) {
        if (!webhook.queue().isEmpty()) {
            return webhook;
        }
        Webhook.Deliveries last = webhook.deliveries();
        return new Webhook(
                webhook.name(),
                webhook.type(),
                webhook.sealedUrl(),
                webhook.openProblems(),
                webhook.queue(),
                new Webhook.Deliveries(last.lastAttempt(), "", 0, last.dropped()));
    }

    private static String noSuchWebhook(String name) {
        return "no such webhook: " + name;
    }

    private static void refuseIf(Optional<String> problem) throws StatusException {
        if (problem.isPresent()) {
            throw Status.INVALID_ARGUMENT.withDescription(problem.get()).asException();
        }
    }
}
