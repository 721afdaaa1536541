package io.stackctl.cli.commands.image;

import io.stackctl.cli.client.state.ImageState;
import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.ExitCode;
import io.stackctl.cli.framework.FilterOption;
import io.stackctl.cli.framework.ListOptions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stackctl image ls}. */
@Command(
        description = "List the images that the cluster stores",
        footerHeading = "%nExamples:%n",
        footer = {
            "  stackctl image ls",
            "  stackctl image ls --filter stack=shop",
            "",
            "COPIES is the number of managers that have the whole image.",
            "Filters: name, service, stack."
        })
public final class ListImagesCommand implements Callable<Integer> {
    private final CommandContext context;

    @Mixin
    private final ListOptions list = new ListOptions();

    @Mixin
    private final FilterOption filter = new FilterOption();

    public ListImagesCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws Exception {
        var filters = ImageRows.filters(filter.flags);
        var listing = list.listing(ImageRows.LAYOUT);
        try (var client = context.connect()) {
            List<ImageState> images = client.images().list();
            context.print(listing.print(
                    list.isDefault() ? ImageRows.ofBuilds(images, filters) : ImageRows.of(images, filters)));
        }
        return ExitCode.SUCCESS.number();
    }
}
