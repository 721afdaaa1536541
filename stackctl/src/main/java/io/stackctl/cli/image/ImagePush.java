package io.stackctl.cli.image;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.ImageClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.transfer.TransferLine;
import io.stackctl.spec.StoredReference;
import io.stackctl.text.ByteSizes;
import io.stackctl.wire.DecodeException;
import io.stackctl.wire.ImageConfig;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Uploads images from the user's engine to the managers. In every method, {@code name} is the name that the cluster
 * shows, and {@code localImages} names one image in the engine for each platform. If a local image has several
 * platforms, only the platforms of {@code nodes} are used.
 */
public final class ImagePush {
    private final CommandContext context;
    private final ClusterClient client;
    private final boolean quiet;

    public ImagePush(CommandContext context, ClusterClient client, boolean quiet) {
        this.context = context;
        this.client = client;
        this.quiet = quiet;
    }

    /** Returns what a push would return, without uploading anything. */
    public static PushedImage identify(
            CommandContext context, String name, List<String> localImages, NodePlatforms nodes)
            throws CommandException, InterruptedException {
        try (var progress = new TransferLine(context, true);
                var blobs = new LocalBlobs(name, progress, LocalImage.Needs.NOTHING)) {
            return read(context, name, localImages, nodes, blobs);
        } catch (IOException | DecodeException failure) {
            throw unreadable(name, failure);
        }
    }

    /** A finished upload. {@code layers} counts those that had to be sent, and {@code summary} is the line to print. */
    public record Sent(PushedImage image, int layers, String summary) {}

    /** Uploads an image for a deploy of the stack. The cluster keeps it while a retained revision uses it. */
    public Sent send(String stack, String name, List<String> localImages, NodePlatforms nodes)
            throws CommandException, ClusterException, InterruptedException {
        return send(stack, name, localImages, nodes, false);
    }

    /** Uploads an image. If {@code tag} is set, later deploys resolve {@code name} to this image. */
    public PushedImage push(String stack, String name, List<String> localImages, NodePlatforms nodes, boolean tag)
            throws CommandException, ClusterException, InterruptedException {
        var sent = send(stack, name, localImages, nodes, tag);
        if (!quiet) {
            context.printNotice(sent.summary());
        }
        return sent.image();
    }

    private Sent send(String stack, String name, List<String> localImages, NodePlatforms nodes, boolean tag)
            throws CommandException, ClusterException, InterruptedException {
        try (var progress = new TransferLine(context, quiet);
                var blobs = new LocalBlobs(name, progress, layers -> missing(stack, layers))) {
            var image = read(context, name, localImages, nodes, blobs);
            if (!nodes.canRun(image.platforms())) {
                progress.printNotice("warning: image " + name + " " + nodes.mismatch(image.platforms())
                        + "; build or pull it with --platform " + nodes.names().getFirst());
            }
            boolean remote = !(context.host() instanceof HostAddress.Unix);
            var uploaded =
                    client.images().push(new ImageClient.Upload(stack, name, tag, blobs.configs(), remote), blobs);
            uploaded.warnings().forEach(warning -> progress.printNotice("warning: " + warning));
            long layers = blobs.configs().stream()
                    .flatMap(config -> config.layers().stream())
                    .distinct()
                    .count();
            String summary = "Image " + name + ": sent " + uploaded.layers() + " of " + layers
                    + (layers == 1 ? " layer (" : " layers (") + ByteSizes.rounded(uploaded.bytes(), 1) + ") for "
                    + image.platforms().stream()
                            .map(platform -> platform.os() + "/" + platform.architecture())
                            .sorted()
                            .collect(Collectors.joining(", "));
            return new Sent(new PushedImage(uploaded.reference(), image.platforms()), uploaded.layers(), summary);
        } catch (IOException | DecodeException failure) {
            throw unreadable(name, failure);
        }
    }

    private List<String> missing(String stack, List<String> layers) throws InterruptedException {
        try {
            return layers.isEmpty() ? layers : client.images().missing(stack, layers);
        } catch (ClusterException _) {
            // The upload asks again, and reports the failure.
            return layers;
        }
    }

    private static PushedImage read(
            CommandContext context, String name, List<String> localImages, NodePlatforms nodes, LocalBlobs blobs)
            throws CommandException, IOException, DecodeException, InterruptedException {
        if (StoredReference.of(name, "0".repeat(64)).isEmpty()) {
            throw CommandException.error("invalid image name: " + name
                    + "; expected NAME[:TAG], with a name in lowercase and without a digest");
        }
        for (var image : localImages) {
            blobs.add(new LocalEngine(context.environment()), image, nodes);
        }
        var configs = blobs.configs();
        return new PushedImage(
                StoredReference.of(name, ImageConfig.imageId(configs))
                        .orElseThrow(() -> new IOException("the engine reported an invalid image ID"))
                        .text(),
                // Sort the platforms as the managers do, so that a plan is the same before and after the upload.
                configs.stream()
                        .sorted(Comparator.comparing(ImageConfig::digest))
                        .map(ImageConfig::platform)
                        .toList());
    }

    private static CommandException unreadable(String name, Exception failure) {
        return CommandException.error(
                "cannot read image " + name + " from the local Docker Engine: " + failure.getMessage());
    }
}
