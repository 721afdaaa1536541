package io.stackctl.wire;

import io.stackctl.cluster.StoredImage;
import io.stackctl.spec.Platform;
import io.stackctl.wire.proto.BlobMessage;
import io.stackctl.wire.proto.ImageVariantMessage;
import io.stackctl.wire.proto.StoredImageMessage;

/** Converts stored images to and from messages. */
public final class ImageCodec {
    private ImageCodec() {}

    static StoredImageMessage toMessage(StoredImage image) {
        var message = StoredImageMessage.newBuilder()
                .setStack(image.stack())
                .setName(image.name())
                .setReference(image.reference())
                .setTagged(image.tagged())
                .setPushedAt(Scalars.toMessage(image.pushedAt()));
        image.variants().forEach(variant -> message.addVariants(toMessage(variant)));
        image.heldUntil().ifPresent(until -> message.setHeldUntil(Scalars.toMessage(until)));
        return message.build();
    }

    public static ImageVariantMessage toMessage(StoredImage.Variant variant) {
        var message = ImageVariantMessage.newBuilder()
                .setOs(variant.platform().os())
                .setArchitecture(variant.platform().architecture())
                .setConfig(toMessage(variant.config()));
        variant.layers().forEach(layer -> message.addLayers(toMessage(layer)));
        return message.build();
    }

    private static BlobMessage toMessage(StoredImage.Blob blob) {
        return BlobMessage.newBuilder()
                .setDigest(blob.digest())
                .setSize(blob.size())
                .build();
    }

    static StoredImage read(StoredImageMessage message) throws DecodeException {
        return new StoredImage(
                message.getStack(),
                message.getName(),
                message.getReference(),
                Decoding.each(message.getVariantsList(), ImageCodec::fromMessage),
                message.getTagged(),
                Scalars.fromMessage(message.getPushedAt()),
                Decoding.when(message.hasHeldUntil(), message.getHeldUntil(), Scalars::fromMessage));
    }

    public static StoredImage.Variant fromMessage(ImageVariantMessage message) {
        return new StoredImage.Variant(
                new Platform(message.getOs(), message.getArchitecture()),
                read(message.getConfig()),
                message.getLayersList().stream().map(ImageCodec::read).toList());
    }

    private static StoredImage.Blob read(BlobMessage message) {
        return new StoredImage.Blob(message.getDigest(), message.getSize());
    }
}
