package io.stackctl.cli.command;

import java.util.List;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi.IStyle;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Help.ColorScheme;
import picocli.CommandLine.Help.IParamLabelRenderer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** Customizes picocli's help to hide the optional value of boolean flags. */
public final class HelpText extends Help {
    public HelpText(CommandSpec spec, ColorScheme colours) {
        super(spec, colours);
    }

    @Override
    public IParamLabelRenderer createDefaultParamLabelRenderer() {
        var usual = super.createDefaultParamLabelRenderer();
        return new IParamLabelRenderer() {
            @Override
            public Text renderParameterLabel(ArgSpec argument, Help.Ansi ansi, List<IStyle> styles) {
                return argument.type() == boolean.class
                        ? ansi.new Text("")
                        : usual.renderParameterLabel(argument, ansi, styles);
            }

            @Override
            public String separator() {
                return usual.separator();
            }
        };
    }

    /** Joins a description into one line, expanding it as a format string as picocli does. */
    public static String oneLine(String... description) {
        return String.format(String.join(" ", description))
                .replaceAll("\\s+", " ")
                .strip();
    }
}
