package io.stackctl.cli.commands.image;

import io.stackctl.cli.client.state.ImageState;
import io.stackctl.cli.listing.Filters;
import io.stackctl.cli.listing.RowBuilder;
import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.NaturalOrder;
import io.stackctl.template.Value;
import io.stackctl.text.ByteSizes;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The output of {@code stackctl image ls}. */
public final class ImageRows {
    public static final Layout LAYOUT = Layout.of(
            "{{.Name}}\t{{.ID}}\t{{.Stack}}\t{{.Tagged}}\t{{.Platforms}}\t{{.Size}}\t{{.Copies}}\t{{.Services}}",
            "{{.Reference}}",
            "name: {{.Name}}\nid: {{.ID}}\nstack: {{.Stack}}\nsize: {{.Size}}\n",
            "Name",
            "NAME",
            "ID",
            "IMAGE ID",
            "Stack",
            "STACK",
            "Tagged",
            "TAGGED",
            "Platforms",
            "PLATFORMS",
            "Size",
            "SIZE",
            "Copies",
            "COPIES",
            "Services",
            "USED BY",
            "Reference",
            "REFERENCE",
            "PushedAt",
            "PUSHED AT");

    private static final int SHORT_ID_LENGTH = 12;

    private ImageRows() {}

    public static Filters filters(List<String> flags) {
        return Filters.parse(flags, "name", "service", "stack");
    }

    /** Sorted by name, and then newest first. */
    public static List<Value.Struct> of(List<ImageState> images, Filters filters) {
        return matching(images, filters).map(image -> row(List.of(image))).toList();
    }

    /** Like {@link #of}, but an image with several names in a stack, such as a shared build, has one row. */
    public static List<Value.Struct> ofBuilds(List<ImageState> images, Filters filters) {
        return matching(images, filters)
                .collect(Collectors.groupingBy(
                        image -> List.of(image.stack(), id(image), image.tagged()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(ImageRows::row)
                .toList();
    }

    private static Stream<ImageState> matching(List<ImageState> images, Filters filters) {
        return images.stream()
                .filter(image -> filters.anyMatch("name", image.name()::contains)
                        && filters.anyMatch("service", image.services()::contains)
                        && filters.anyMatch("stack", image.stack()::equals))
                .sorted(NaturalOrder.by(ImageState::name)
                        .thenComparing(ImageState::pushedAt, Comparator.reverseOrder()));
    }

    private static String id(ImageState image) {
        return image.reference().substring(image.reference().lastIndexOf(':') + 1);
    }

    private static Value.Struct row(List<ImageState> names) {
        ImageState image = names.getFirst();
        String id = id(image);
        return new RowBuilder()
                .put("Name", names.stream().map(ImageState::name).collect(Collectors.joining(",")))
                .put("ID", id.substring(0, Math.min(SHORT_ID_LENGTH, id.length())))
                .put("Stack", image.stack())
                .put("Tagged", image.tagged() ? "yes" : "no")
                .put("Platforms", String.join(",", image.platforms()))
                .put("Size", ByteSizes.rounded(image.size(), 1))
                .put("Copies", image.copies() + "/" + image.managers())
                .put(
                        "Services",
                        names.stream()
                                .flatMap(named -> named.services().stream())
                                .collect(Collectors.joining(",")))
                .put("Reference", image.reference())
                .put("PushedAt", image.pushedAt().toString())
                .row();
    }
}
