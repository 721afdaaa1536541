package io.stackctl.node.agent.task;

import io.stackctl.cluster.Bytes;
import io.stackctl.node.io.BackgroundWrite;
import io.stackctl.node.store.blob.BlobStore;
import io.stackctl.spec.Immutable;
import io.stackctl.spec.archive.ArchiveConfigs;
import io.stackctl.spec.archive.InvalidArchive;
import io.stackctl.spec.archive.Manifest;
import io.stackctl.view.AssignedFile;
import io.stackctl.view.AssignedFile.ContentKey;
import io.stackctl.view.DesiredNodeState;
import io.stackctl.wire.StoredArchive;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the secrets and configs of this node's tasks. They are kept in memory and never written to disk. */
public final class Contents {
    private static final Logger LOG = LoggerFactory.getLogger(Contents.class);

    private volatile SortedMap<ContentKey, Bytes> contents = Immutable.emptyMap();

    private final ProjectVolumes volumes = new ProjectVolumes();

    private volatile Optional<BlobStore> downloads = Optional.empty();

    /** The large archives whose layers the last cleanup kept; empty before the first cleanup. */
    private Optional<Set<ContentKey>> retainedArchives = Optional.empty();

    /**
     * Returns the volumes that store a project's uploaded files in writable directories. These files are the only
     * configs that are written to disk.
     */
    ProjectVolumes volumes() {
        return volumes;
    }

    private final BackgroundWrite cleanup = new BackgroundWrite();

    /** Updated in place, so that a delayed cleanup spares the layers of newer tasks. */
    private final Set<String> neededLayers = ConcurrentHashMap.newKeySet();

    /** Sets where the encrypted layers of large project files are downloaded to. */
    public void storeLayersIn(BlobStore store) {
        downloads = Optional.of(store);
    }

    StoredArchive.Layers layers() {
        return downloads.<StoredArchive.Layers>map(store -> store::open).orElse(StoredArchive.Layers.NONE);
    }

    Optional<Bytes> find(ContentKey key) {
        return Optional.ofNullable(contents.get(key));
    }

    /** Adds the new contents and drops those that no task references. Must not be called concurrently. */
    public void update(DesiredNodeState nodeState, Map<ContentKey, Bytes> received) {
        volumes.update(nodeState);
        var merged = new TreeMap<>(contents);
        merged.putAll(received);
        var referenced = new TreeSet<ContentKey>();
        nodeState.tasks().values().forEach(task -> task.files().forEach(file -> referenced.add(file.content())));
        merged.keySet().retainAll(referenced);
        contents = Immutable.sorted((Map<ContentKey, Bytes>) merged);
        downloads.ifPresent(store -> dropUnusedLayers(nodeState, store));
    }

    private void dropUnusedLayers(DesiredNodeState nodeState, BlobStore store) {
        var largeArchives = nodeState.tasks().values().stream()
                .flatMap(task -> task.files().stream())
                .filter(file -> ArchiveConfigs.storedImage(file.reference()).isPresent())
                .map(AssignedFile::content)
                .collect(Collectors.toSet());
        // After a restart, remove nothing until the archives have arrived again, because they list the layers that
        // tasks need.
        if (retainedArchives.equals(Optional.of(largeArchives))
                || !contents.keySet().containsAll(largeArchives)) {
            return;
        }
        retainedArchives = Optional.of(largeArchives);
        try {
            var needed = new HashSet<String>();
            for (var key : largeArchives) {
                var archive = find(key).orElseThrow().toArray();
                StoredArchive.read(Manifest.read(archive), archive)
                        .ifPresent(stored -> needed.addAll(stored.image().layers()));
            }
            neededLayers.addAll(needed);
            neededLayers.retainAll(needed);
            cleanup.submit(() -> deleteUnusedLayers(store));
        } catch (InvalidArchive failure) {
            LOG.warn("cannot remove unused project files: {}", failure.toString());
        }
    }

    private void deleteUnusedLayers(BlobStore store) {
        try {
            store.deleteAllExcept(neededLayers);
        } catch (IOException failure) {
            LOG.warn("cannot remove unused project files: {}", failure.toString());
        }
    }
}
