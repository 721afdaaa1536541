package io.stackctl.node.docker;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/** The engine operations for images that do not come from a registry. Digests are hexadecimal. */
public interface EngineImages {
    /** Writes a tar archive in the format of {@code docker save}. */
    interface Archive {
        void writeTo(OutputStream engine) throws IOException, RuntimeFailure, InterruptedException;
    }

    /** Returns the names of all images, with their tags. */
    List<String> names() throws RuntimeFailure;

    /** Returns the tags of an image, as {@code NAME:TAG}; empty if the image does not exist. */
    List<String> tags(String image) throws RuntimeFailure;

    /** The IDs of all images, including those without a tag. */
    List<String> ids() throws RuntimeFailure;

    /** Returns the digests of an image's uncompressed layers, from the bottom up; empty if the image does not exist. */
    List<String> layers(String name) throws RuntimeFailure;

    /** Adds a name to the image whose ID is this config digest. Returns false if the engine has no such image. */
    boolean tag(String config, String name) throws RuntimeFailure;

    /** Loads an archive. If writing it fails, the engine loads nothing. */
    void load(Archive archive) throws RuntimeFailure, InterruptedException;

    /** Removes a name, and the image if it has no other. Fails with {@link RuntimeFailure.Kind#CONFLICT} if a container needs it. */
    void remove(String name) throws RuntimeFailure;

    /** Whether an interrupted pull leaves a lease that keeps its layers for hours, as in the containerd image store. */
    boolean leasesLayers() throws RuntimeFailure;

    /** Releases the leases of all pulls and loads, including those that are running. Removes no image. */
    void releaseLeases() throws RuntimeFailure;
}
