package io.stackctl.node.control.api;

import com.google.protobuf.ByteString;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Stack;
import io.stackctl.cluster.StackId;
import io.stackctl.cluster.StoredConfig;
import io.stackctl.cluster.StoredSecret;
import io.stackctl.node.control.request.ContentRequests;
import io.stackctl.node.control.request.Lookup;
import io.stackctl.plan.ObjectKind;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.wire.Nanos;
import io.stackctl.wire.Pairs;
import io.stackctl.wire.proto.ContentSummaryMessage;
import io.stackctl.wire.proto.ListContentsReply;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Builds listings of secrets and configs. A listing never includes the value of a secret. */
final class ContentListings {
    private ContentListings() {}

    static ListContentsReply secrets(ClusterState state, List<String> namesOrIds) {
        var reply = ListContentsReply.newBuilder();
        if (namesOrIds.isEmpty()) {
            state.secrets()
                    .values()
                    .sorted(Comparator.comparing(StoredSecret::name).thenComparing(StoredSecret::createdAt))
                    .forEach(secret -> reply.addContents(summary(state, secret)));
        }
        for (var nameOrId : namesOrIds) {
            Lookup.secret(state, nameOrId)
                    .ifPresentOrElse(
                            secret -> reply.addContents(summary(state, secret)), () -> reply.addNotFound(nameOrId));
        }
        return reply.build();
    }

    static ListContentsReply configs(ClusterState state, List<String> namesOrIds) {
        var reply = ListContentsReply.newBuilder();
        if (namesOrIds.isEmpty()) {
            state.configs()
                    .values()
                    .sorted(Comparator.comparing(StoredConfig::name).thenComparing(StoredConfig::createdAt))
                    .forEach(config -> reply.addContents(listingSummary(state, config)));
        }
        for (var nameOrId : namesOrIds) {
            Lookup.config(state, nameOrId)
                    .ifPresentOrElse(
                            config -> reply.addContents(summary(state, config)), () -> reply.addNotFound(nameOrId));
        }
        return reply.build();
    }

    /** Returns the ID of the newest secret or config with that name, or an empty string if there is none. */
    static String idOf(ClusterState state, ObjectKind kind, String name) {
        return kind == ObjectKind.SECRET
                ? Lookup.secret(state, name).map(secret -> secret.id().value()).orElse("")
                : Lookup.config(state, name).map(config -> config.id().value()).orElse("");
    }

    private static ContentSummaryMessage summary(ClusterState state, StoredSecret secret) {
        var message = ContentSummaryMessage.newBuilder()
                .setId(secret.id().value())
                .setName(secret.name())
                .addAllLabels(Pairs.toMessages(secret.labels()))
                .setVersion(secret.version().value())
                .setCreatedAt(Nanos.of(secret.createdAt()))
                .addAllUsedBy(ContentRequests.referencingServices(
                        state, secret.name(), spec -> spec.container().secrets()));
        stackName(state, secret.stack()).ifPresent(message::setStackName);
        return message.build();
    }

    private static ContentSummaryMessage summary(ClusterState state, StoredConfig config) {
        var message = ContentSummaryMessage.newBuilder()
                .setId(config.id().value())
                .setName(config.name())
                .addAllLabels(Pairs.toMessages(config.labels()))
                .setVersion(config.version().value())
                .setCreatedAt(Nanos.of(config.createdAt()))
                .setContent(ByteString.copyFrom(config.content().toArray()))
                .addAllUsedBy(ContentRequests.referencingServices(
                        state, config.name(), spec -> spec.container().configs()));
        stackName(state, config.stack()).ifPresent(message::setStackName);
        return message.build();
    }

    /**
     * Omits the data of a config that is an archive of project files, because a few such archives with their retained
     * versions would exceed the message size limit. A lookup by name or ID returns the data.
     */
    private static ContentSummaryMessage listingSummary(ClusterState state, StoredConfig config) {
        var summary = summary(state, config);
        return ArchiveConfigs.isArchive(config.version())
                ? summary.toBuilder().clearContent().build()
                : summary;
    }

    private static Optional<String> stackName(ClusterState state, Optional<StackId> owner) {
        return owner.flatMap(id -> state.stacks().get(id)).map(Stack::name);
    }
}
