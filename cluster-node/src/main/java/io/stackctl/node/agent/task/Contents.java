package io.stackctl.node.agent.task;

import io.stackctl.cluster.Bytes;
import io.stackctl.spec.Immutable;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.NodePicture;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Holds the secrets and configs of this node's tasks. They are kept in memory and never written to disk. */
public final class Contents {
    private volatile SortedMap<ContentKey, Bytes> known = Immutable.emptyMap();

    private final ProjectVolumes volumes = new ProjectVolumes();

    /** The one exception: a project's files in a writable directory are written to its volume. */
    ProjectVolumes volumes() {
        return volumes;
    }

    Optional<Bytes> find(ContentKey key) {
        return Optional.ofNullable(known.get(key));
    }

    /** Adds the new contents and drops those that no task references. Must not be called concurrently. */
    public void follow(NodePicture picture, Map<ContentKey, Bytes> arrived) {
        volumes.follow(picture);
        var all = new TreeMap<>(known);
        all.putAll(arrived);
        var named = new TreeSet<ContentKey>();
        picture.tasks().values().forEach(task -> task.files().forEach(file -> named.add(file.content())));
        all.keySet().retainAll(named);
        known = Immutable.sorted((Map<ContentKey, Bytes>) all);
    }
}
