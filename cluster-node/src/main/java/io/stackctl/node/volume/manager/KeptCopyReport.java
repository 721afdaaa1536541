package io.stackctl.node.volume.manager;

import io.grpc.StatusException;
import io.stackctl.cluster.NodeId;
import io.stackctl.node.control.loop.ControlLoop;
import io.stackctl.node.control.loop.Publisher;
import io.stackctl.node.volume.sync.KeptVolumes;
import io.stackctl.standby.OldCopies;
import io.stackctl.storage.VolumeRemedies;
import io.stackctl.volume.VolumeReasons;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node did with the data that it replaced.
 *
 * @param reported for each volume, the volume that keeps its data, followed by those that have expired
 */
record KeptCopyReport(Publisher publisher, NodeId node, List<String> reported) {
    /** Tells the client even if the record cannot be stored. */
    void storeAndReport(ControlLoop loop, ClientProgress client) throws StatusException, InterruptedException {
        try {
            store(loop);
        } finally {
            report(client);
        }
    }

    static void reportDeleted(String name, ClientProgress client) throws StatusException, InterruptedException {
        client.reportStep("Deleted " + name + ", which an earlier replacement had kept");
    }

    /** Must precede the commit, because the data has its new name even if the commit fails. */
    void store(ControlLoop loop) throws StatusException, InterruptedException {
        List<String> kept = List.copyOf(keptByVolume().values());
        if (!kept.isEmpty()) {
            new ChangeVolumes(
                            "record the kept volume " + kept.getFirst(),
                            (state, _) -> OldCopies.recordKept(state, node, kept))
                    .applyAndAwait(loop, publisher);
        }
    }

    private void report(ClientProgress client) throws StatusException, InterruptedException {
        Map<String, String> kept = keptByVolume();
        if (kept.isEmpty()) {
            return;
        }
        String hostname = VolumeReasons.name(publisher.state(), node);
        String nodeArgument = VolumeRemedies.nodeArgument(publisher.state(), node);
        client.reportStep("Kept the previous data of node " + hostname + " as " + String.join(", ", kept.values()));
        for (Map.Entry<String, String> entry : kept.entrySet()) {
            String file = entry.getValue() + ".tar";
            client.reportStep("To read it, run `stackctl volume export --node " + nodeArgument + " -o " + file + " "
                    + entry.getValue()
                    + "`. To put it back in place of the new data, which is then kept in turn, also run `stackctl volume import --replace --node "
                    + nodeArgument + " " + entry.getKey() + " " + file + "`");
        }
        for (String name : reported) {
            if (!kept.containsValue(name)) {
                reportDeleted(name, client);
            }
        }
    }

    private Map<String, String> keptByVolume() {
        var kept = new LinkedHashMap<String, String>();
        for (String name : reported) {
            kept.putIfAbsent(KeptVolumes.original(name), name);
        }
        return kept;
    }
}
