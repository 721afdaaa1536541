package io.stackctl.compose;

import io.stackctl.yaml.MergeTag;
import io.stackctl.yaml.Span;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The paths tagged {@code !reset} or {@code !override}, where an earlier file's value is discarded rather than merged.
 *
 * @param reset paths whose values are removed
 * @param override paths whose values replace the earlier values
 */
record MergeTags(List<YamlPath> reset, List<YamlPath> override) {
    static final MergeTags NONE = new MergeTags(List.of(), List.of());

    MergeTags {
        reset = List.copyOf(reset);
        override = List.copyOf(override);
    }

    static MergeTags of(Yaml.Mapping root, Map<Span, MergeTag> tags) {
        if (tags.isEmpty()) {
            return NONE;
        }
        List<YamlPath> reset = new ArrayList<>();
        List<YamlPath> override = new ArrayList<>();
        find(root, YamlPath.ROOT, tags, reset, override);
        return new MergeTags(reset, override);
    }

    /** Returns this file's tree without the reset values. */
    Yaml.Mapping pruneReset(Yaml.Mapping file) {
        return (Yaml.Mapping) Pruner.without(file, reset);
    }

    /** Returns the earlier tree without the values that this file resets or overrides. */
    Yaml.Mapping pruneBase(Yaml.Mapping file) {
        List<YamlPath> discarded = new ArrayList<>(reset);
        discarded.addAll(override);
        return (Yaml.Mapping) Pruner.without(file, discarded);
    }

    /** Descends only into mappings, because a list item has no counterpart in an earlier file. */
    private static void find(
            Yaml node, YamlPath path, Map<Span, MergeTag> tags, List<YamlPath> reset, List<YamlPath> override) {
        MergeTag tag = tags.get(node.span());
        if (tag != null && path.length() > 0) {
            switch (tag) {
                case RESET -> reset.add(path);
                case OVERRIDE -> override.add(path);
            }
        }
        if (node instanceof Yaml.Mapping mapping && path.length() < Limits.MAX_SCHEMA_DEPTH) {
            mapping.entries().forEach((key, entry) -> find(entry.value(), path.child(key), tags, reset, override));
        }
    }
}
