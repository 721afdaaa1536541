package io.stackctl.e2e;

import io.stackctl.node.docker.EngineImages;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.ImageConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.json.JsonMapper;

/** The images of an {@link IdleRuntime}. Like an engine, it accepts an archive without the layers that it already has. */
final class MemoryImages implements EngineImages {
    private final Map<String, List<String>> images = new ConcurrentHashMap<>();
    private final List<String> received = new CopyOnWriteArrayList<>();

    /** The digests of all layers that were in a loaded archive. */
    List<String> received() {
        return List.copyOf(received);
    }

    void add(String name) {
        images.put(name, List.of());
    }

    @Override
    public List<String> names() {
        return List.copyOf(images.keySet());
    }

    @Override
    public List<String> tags(String image) {
        return images.containsKey(image) ? List.of(image) : List.of();
    }

    @Override
    public boolean leasesLayers() {
        return false;
    }

    @Override
    public void releaseLeases() {}

    @Override
    public List<String> ids() {
        return names();
    }

    @Override
    public List<String> layers(String name) {
        return images.getOrDefault(name, List.of());
    }

    @Override
    public boolean tag(String config, String name) {
        return false;
    }

    @Override
    public void load(Archive archive) throws RuntimeFailure, InterruptedException {
        var files = files(archive);
        var manifest = JsonMapper.shared().readTree(files.get("manifest.json")).path(0);
        var layers = new ArrayList<String>();
        for (var path : manifest.path("Layers")) {
            var content = files.get(path.asString());
            var digest = path.asString().substring(path.asString().lastIndexOf('/') + 1);
            if (content != null) {
                received.add(ImageConfig.digestOf(content));
            } else if (images.values().stream().noneMatch(known -> known.contains(digest))) {
                throw new RuntimeFailure(RuntimeFailure.Kind.BROKEN, "missing layer " + digest);
            }
            layers.add(digest);
        }
        images.put(manifest.path("RepoTags").path(0).asString(), layers);
    }

    private static Map<String, byte[]> files(Archive archive) throws RuntimeFailure, InterruptedException {
        try {
            var bytes = new ByteArrayOutputStream();
            archive.writeTo(bytes);
            var files = new HashMap<String, byte[]>();
            var tar = new TarArchiveInputStream(new ByteArrayInputStream(bytes.toByteArray()));
            for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                if (!entry.isCheckSumOK()) {
                    throw new IOException("the header of " + entry.getName() + " has a wrong checksum");
                }
                files.put(entry.getName(), tar.readAllBytes());
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void remove(String name) {
        images.remove(name);
    }
}
