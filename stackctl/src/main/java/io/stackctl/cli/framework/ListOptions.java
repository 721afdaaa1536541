package io.stackctl.cli.framework;

import io.stackctl.cli.output.Layout;
import io.stackctl.cli.output.Listing;
import io.stackctl.cli.output.Output;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** The {@code --format}, {@code --output} and {@code --quiet} options of list commands. */
public final class ListOptions {
    @Mixin
    private final FormatOptions format = new FormatOptions();

    @Mixin
    private final QuietOption quiet = new QuietOption();

    public Listing listing(Layout layout) throws CommandException {
        return new Listing(layout, format.output(), quiet.quiet);
    }

    /**
     * Like {@link #listing(Layout)}, but defaults to the template {@code row}, without headers, if the user chose no
     * format.
     */
    public Listing listing(Layout layout, String row) throws CommandException {
        return new Listing(layout, isDefault() ? new Output.Template(row) : format.output(), quiet.quiet);
    }

    /** Whether the options leave the output as it is by default. */
    public boolean isDefault() throws CommandException {
        return format.output().equals(new Output.Table(Optional.empty())) && !quiet.quiet;
    }

    /** Whether the user asked for {@code --quiet} without a template. */
    public boolean namesOnly() {
        return quiet.quiet && format.format.isEmpty();
    }
}
