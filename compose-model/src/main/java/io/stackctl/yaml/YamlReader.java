package io.stackctl.yaml;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.DocumentEndEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingEndEvent;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceEndEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;

/**
 * Reads the first document of a YAML file.
 *
 * <p>The tree is built from parser events with an explicit stack instead of the library's composer, for three reasons:
 * nesting is bounded by {@link Limits} rather than the call stack; all errors are reported, not only the first; and
 * scalars, merge keys and the alias limit follow go-yaml v3, which compose files are written for.
 */
public final class YamlReader {
    private static final int MAX_MINOR_VERSION = 2;

    private final Source source;
    private final List<YamlProblem> problems = new ArrayList<>();
    private Map<Span, MergeTag> tags = Map.of();

    private YamlReader(Source source) {
        this.source = source;
    }

    /**
     * A parsed document.
     *
     * @param root the tree; empty if the text cannot be parsed or contains no document
     * @param tags the {@code !reset} and {@code !override} tags, keyed by the position of the tagged value
     * @param problems all problems found; if there are any, the tree is a best-effort result
     */
    public record Document(Source source, Optional<Yaml> root, Map<Span, MergeTag> tags, List<YamlProblem> problems) {
        public Document {
            tags = Map.copyOf(tags);
            problems = List.copyOf(problems);
        }
    }

    /**
     * Reads the first document and collects its problems.
     *
     * @param ordinal the position of this source among the files that are loaded together
     * @param name the name that the user specified
     * @param bytes UTF-8, or UTF-16 with a byte order mark
     */
    public static Document read(int ordinal, String name, byte[] bytes) {
        return switch (TextDecoder.decode(ordinal, name, bytes)) {
            case TextDecoder.Decoded(var source, var text) -> new YamlReader(source).read(text);
            case TextDecoder.Undecodable(var source, var problem) ->
                new Document(source, Optional.empty(), Map.of(), List.of(problem));
        };
    }

    private Document read(String text) {
        Optional<Yaml> root = Optional.empty();
        try {
            root = firstDocument(text);
        } catch (MarkedYamlEngineException e) {
            problems.add(SyntaxProblems.of(source, e));
        } catch (ReaderException e) {
            problems.add(SyntaxProblems.of(source, text, e));
        } catch (TreeBuilder.LimitExceeded e) {
            problems.add(e.problem());
        } catch (YamlEngineException e) {
            problems.add(problem(YamlProblem.Kind.SYNTAX, String.valueOf(e.getMessage()), source.start()));
        }
        if (!(root.orElse(null) instanceof Yaml.Mapping)) {
            SyntaxProblems.markdownFence(source).ifPresent(fence -> {
                problems.clear();
                problems.add(fence);
            });
        }
        return new Document(source, root, tags, problems);
    }

    private Optional<Yaml> firstDocument(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(source.name())
                .setCodePointLimit(Limits.MAX_CODE_POINTS)
                .setBufferSize(Math.min(text.length(), Limits.BUFFER_SIZE) + 1)
                .build();
        Iterator<Event> events = new ParserImpl(settings, new StreamReader(settings, text));
        TreeBuilder tree = new TreeBuilder(source, problems);
        tags = tree.tags();
        while (events.hasNext()) {
            Event event = events.next();
            switch (event) {
                case DocumentStartEvent start -> checkVersion(start);
                case ScalarEvent scalar -> tree.scalar(scalar);
                case AliasEvent alias -> tree.alias(alias);
                case SequenceStartEvent start -> tree.open(start, true);
                case MappingStartEvent start -> tree.open(start, false);
                case SequenceEndEvent end -> tree.close(end);
                case MappingEndEvent end -> tree.close(end);
                case DocumentEndEvent _ -> {
                    reportExtraDocuments(events);
                    return tree.root();
                }
                default -> {} // start and end of the stream
            }
        }
        return tree.root();
    }

    private void checkVersion(DocumentStartEvent start) {
        start.getSpecVersion()
                .filter(version -> version.getMajor() != 1 || version.getMinor() > MAX_MINOR_VERSION)
                .ifPresent(version -> problems.add(problem(
                        YamlProblem.Kind.SYNTAX,
                        "YAML " + version.getMajor() + "." + version.getMinor() + " is not supported; use 1.2",
                        Spans.of(source, start))));
    }

    /** Later documents are neither read nor validated, because Docker ignores them too. */
    private void reportExtraDocuments(Iterator<Event> events) {
        try {
            if (events.hasNext() && events.next() instanceof DocumentStartEvent start) {
                boolean hasKeys = events.next().getEventId() == Event.ID.MappingStart;
                problems.add(problem(
                        hasKeys ? YamlProblem.Kind.EXTRA_DOCUMENT : YamlProblem.Kind.EXTRA_TEXT,
                        "only the first YAML document of a file is read",
                        Spans.of(source, start)));
            }
        } catch (YamlEngineException e) {
            problems.add(problem(
                    YamlProblem.Kind.EXTRA_TEXT,
                    "the text after the first YAML document is not valid YAML and is ignored",
                    source.start()));
        }
    }

    private static YamlProblem problem(YamlProblem.Kind kind, String message, Span span) {
        return new YamlProblem(kind, message, span, Optional.empty());
    }
}
