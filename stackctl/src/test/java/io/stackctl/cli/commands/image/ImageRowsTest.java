package io.stackctl.cli.commands.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.cli.client.state.ImageState;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import io.stackctl.spec.StoredReference;
import io.stackctl.template.Value;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ImageRowsTest {
    private final List<ImageState> images = List.of(
            image("shop", "worker", "a"),
            image("shop", "web", "a"),
            image("shop", "web", "b"),
            image("blog", "web", "a"));

    @Test
    void theTableListsASharedBuildOnceForEachStack() {
        assertThat(print(ImageRows.ofBuilds(images, ImageRows.filters(List.of()))))
                .containsExactly(
                        "shop web:latest,worker:latest shop_web,shop_worker",
                        "shop web:latest shop_web",
                        "blog web:latest blog_web");
    }

    @Test
    void otherFormatsListEveryName() {
        assertThat(print(ImageRows.of(images, ImageRows.filters(List.of())))).hasSize(4);
    }

    private static List<String> print(List<Value.Struct> rows) {
        var listing = new Listing(ImageRows.LAYOUT, new Output.Template("{{.Stack}} {{.Name}} {{.Services}}"), false);
        return listing.print(rows).lines().toList();
    }

    private static ImageState image(String stack, String service, String digit) {
        String name = service + ":latest";
        return new ImageState(
                stack,
                name,
                StoredReference.PREFIX + name + "@sha256:" + digit.repeat(64),
                false,
                List.of(),
                1,
                Instant.EPOCH,
                1,
                1,
                List.of(stack + "_" + service));
    }
}
