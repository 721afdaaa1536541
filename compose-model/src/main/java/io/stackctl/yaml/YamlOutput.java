package io.stackctl.yaml;

import io.stackctl.template.TerminalText;
import java.util.function.Function;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLFactoryBuilder;
import tools.jackson.dataformat.yaml.YAMLWriteFeature;
import tools.jackson.dataformat.yaml.util.StringQuotingChecker;

/** Writes YAML that is safe to print to a terminal or a CI log and still reads back as the same values. */
public final class YamlOutput {
    private YamlOutput() {}

    /**
     * Serializes a document and escapes its control characters. YAML allows escapes only in double-quoted scalars, so a
     * document that needs an escape is serialized a second time, with all strings quoted.
     *
     * @param style the preferred style; this method may modify the builder
     */
    public static String write(YAMLFactoryBuilder style, Function<YAMLFactory, String> writer) {
        String text = writer.apply(style.build());
        if (TerminalText.escape(text).equals(text)) {
            return text;
        }
        style.disable(YAMLWriteFeature.MINIMIZE_QUOTES, YAMLWriteFeature.LITERAL_BLOCK_STYLE)
                .stringQuotingChecker(new QuotedNames());
        return TerminalText.escape(writer.apply(style.build()));
    }

    private static final class QuotedNames extends StringQuotingChecker.Default {
        private static final long serialVersionUID = 1;

        @Override
        public boolean needToQuoteName(String name) {
            return true;
        }
    }
}
