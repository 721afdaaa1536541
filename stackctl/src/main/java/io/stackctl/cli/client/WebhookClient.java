package io.stackctl.cli.client;

import io.grpc.Channel;
import io.stackctl.cli.client.call.Calls;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.Limits;
import io.stackctl.cluster.Webhook;
import io.stackctl.problem.Problem;
import io.stackctl.wire.ProblemCodec;
import io.stackctl.wire.WebhookCodec;
import io.stackctl.wire.proto.AddWebhookRequest;
import io.stackctl.wire.proto.ListProblemsRequest;
import io.stackctl.wire.proto.ListWebhooksRequest;
import io.stackctl.wire.proto.RemoveContentsRequest;
import io.stackctl.wire.proto.RemovedContentMessage;
import io.stackctl.wire.proto.TestWebhookRequest;
import io.stackctl.wire.proto.WebhooksGrpc;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Lists problems, and adds, lists, removes and tests webhooks. Calls behave as in {@link ClusterClient}. */
public final class WebhookClient {
    private final Channel channel;

    WebhookClient(Channel channel) {
        this.channel = channel;
    }

    public void add(String name, Webhook.Type type, String url) throws ClusterException, InterruptedException {
        var request = AddWebhookRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setName(name)
                .setType(WebhookCodec.basicType(type))
                .setExtendedType(WebhookCodec.extendedType(type))
                .setUrl(url)
                .build();
        Calls.withRetries(() -> stub().addWebhook(request));
    }

    /** The problems that the caller may see, or empty if the managers are too old to list them. */
    public Optional<List<Problem>> problems() throws ClusterException, InterruptedException {
        try {
            return Optional.of(Calls.withRetries(
                    () -> ProblemCodec.read(stub().listProblems(ListProblemsRequest.getDefaultInstance()))));
        } catch (ClusterException failure) {
            if (failure.reason() != ClusterException.Reason.UNSUPPORTED) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /** The webhooks, without their URLs. */
    public List<Webhook> list() throws ClusterException, InterruptedException {
        return Calls.withRetries(() -> {
            var webhooks = new ArrayList<Webhook>();
            for (var message : stub().listWebhooks(ListWebhooksRequest.getDefaultInstance())
                    .getWebhooksList()) {
                webhooks.add(WebhookCodec.read(message));
            }
            return webhooks;
        });
    }

    /** Returns one result per name. */
    public List<RemovedContentMessage> remove(List<String> names) throws ClusterException, InterruptedException {
        var request = RemoveContentsRequest.newBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .addAllNamesOrIds(names)
                .build();
        return Calls.withRetries(() -> stub().removeWebhooks(request)).getResultsList();
    }

    /** Fails unless the receiver accepts a test notification from the leader. */
    public void test(String name) throws ClusterException, InterruptedException {
        Calls.withRetries(() ->
                stub().testWebhook(TestWebhookRequest.newBuilder().setName(name).build()));
    }

    private WebhooksGrpc.WebhooksBlockingStub stub() {
        return WebhooksGrpc.newBlockingStub(channel)
                .withDeadlineAfter(Limits.CALL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }
}
