package io.stackctl.node.image.manager;

import io.grpc.Context;
import io.grpc.StatusException;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.NodeId;
import io.stackctl.cluster.StoredImage;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.ImageReplicasGrpc;
import io.stackctl.wire.proto.SurveyBlobsReply;
import io.stackctl.wire.proto.SurveyBlobsRequest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;

/**
 * Runs on the leader and collects blob inventories: which blobs this manager and each reachable manager have on disk.
 */
record BlobInventoryClient(Managers managers, ReplicaService localReplica) {
    /** The side effect that a query has on the listed blobs. */
    enum Purpose {
        LIST,
        /** Protects the blobs from garbage collection. */
        HOLD,
        /** Like {@link #HOLD}, and also makes every manager copy the blobs that it lacks. */
        REPLICATE
    }

    /**
     * One manager's blobs.
     *
     * @param sizes the sizes of the complete blobs, by digest
     * @param bytes the total size, including unfinished blobs
     * @param refusal why the manager cannot store more blobs; empty if it can
     */
    record Inventory(NodeId manager, Map<String, Long> sizes, long bytes, String refusal) {
        static Inventory of(NodeId manager, SurveyBlobsReply reply) {
            var sizes = new HashMap<String, Long>();
            reply.getPresentList().forEach(blob -> sizes.put(blob.getDigest(), blob.getSize()));
            long complete = reply.getPresentList().stream()
                    .mapToLong(BlobMessage::getSize)
                    .sum();
            return new Inventory(manager, sizes, complete + reply.getPartialBytes(), reply.getRefusal());
        }

        boolean has(Collection<String> digests) {
            return sizes.keySet().containsAll(digests);
        }
    }

    /** Returns this manager's inventory first, followed by those of the managers that responded. */
    List<Inventory> query(List<String> digests, Purpose purpose) throws StatusException, InterruptedException {
        var request = request(digests, purpose);
        var pending = send(request);
        var inventories = new ArrayList<>(List.of(Inventory.of(managers.self(), localReplica.localInventory(request))));
        for (var reply : pending.entrySet()) {
            try {
                inventories.add(Inventory.of(reply.getKey(), reply.getValue().get()));
            } catch (ExecutionException _) {
                // A manager that does not respond counts as having nothing.
            }
        }
        return inventories;
    }

    /** Starts the replication of a blob without waiting for it. */
    void startReplication(String digest) {
        Context.ROOT.run(() -> send(request(List.of(digest), Purpose.REPLICATE)));
    }

    /** Returns the digests of the blobs of all images in the cluster state, in batches that fit into one query. */
    static List<List<String>> batches(ClusterState state) {
        return state.images()
                .values()
                .flatMap(image -> image.blobs().stream())
                .map(StoredImage.Blob::digest)
                .distinct()
                .gather(Gatherers.windowFixed(ImageLimits.MAX_BLOBS))
                .toList();
    }

    /** Returns the digests that are in none of the inventories. */
    static List<String> missing(List<Inventory> inventories, List<String> digests) {
        return digests.stream()
                .filter(digest -> inventories.stream()
                        .noneMatch(inventory -> inventory.sizes().containsKey(digest)))
                .toList();
    }

    private static SurveyBlobsRequest request(List<String> digests, Purpose purpose) {
        return SurveyBlobsRequest.newBuilder()
                .addAllDigests(digests)
                .setHold(purpose != Purpose.LIST)
                .setFetch(purpose == Purpose.REPLICATE)
                .build();
    }

    private Map<NodeId, Future<SurveyBlobsReply>> send(SurveyBlobsRequest request) {
        var pending = new LinkedHashMap<NodeId, Future<SurveyBlobsReply>>();
        for (NodeId manager : managers.reachableOthers()) {
            managers.channel(manager)
                    .ifPresent(channel -> pending.put(
                            manager,
                            ImageReplicasGrpc.newFutureStub(channel)
                                    .withDeadlineAfter(ImageLimits.INVENTORY_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
                                    .surveyBlobs(request)));
        }
        return pending;
    }
}
