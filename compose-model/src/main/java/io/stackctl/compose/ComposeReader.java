package io.stackctl.compose;

import io.stackctl.diagnostic.Code;
import io.stackctl.diagnostic.Diagnostic;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.diagnostic.Suggestion;
import io.stackctl.yaml.ScalarValue;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlProblem;
import io.stackctl.yaml.YamlReader;
import java.util.Optional;
import java.util.stream.IntStream;

/** Parses one compose file and determines its format version, which selects the schema. */
final class ComposeReader {
    private final Files files;
    private final Diagnostics.Collector diagnostics;

    private final ComposeDialect dialect;

    ComposeReader(Files files, ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.dialect = dialect;
        this.files = files;
        this.diagnostics = diagnostics;
    }

    /** A file with a top-level mapping and a supported version. */
    record VersionedFile(Yaml.Mapping root, ComposeVersion version, MergeTags tags) {}

    /** @param mayBeEmpty whether a file without a document, such as one with only comments, counts as an empty mapping */
    Optional<VersionedFile> read(int ordinal, String name, String path, boolean mayBeEmpty) {
        return switch (files.read(path)) {
            case Files.Content.Failed(var reason) -> {
                diagnostics.add(
                        Diagnostic.withoutPosition(Code.UNREADABLE_FILE, "cannot read `" + name + "`: " + reason));
                yield Optional.empty();
            }
            case Files.Content.Found found -> {
                YamlReader.Document document = YamlReader.read(ordinal, name, found.bytes());
                document.problems().forEach(problem -> diagnostics.add(diagnostic(problem)));
                boolean empty = document.root().isEmpty() && document.problems().isEmpty();
                yield empty && mayBeEmpty
                        ? Optional.of(new VersionedFile(
                                Trees.empty(document.source().start()), ComposeVersion.LATEST, MergeTags.NONE))
                        : versioned(document);
            }
        };
    }

    private Optional<VersionedFile> versioned(YamlReader.Document document) {
        if (document.root().orElse(null) instanceof Yaml.Mapping root) {
            return version(root).map(version -> new VersionedFile(root, version, MergeTags.of(root, document.tags())));
        }
        boolean unreadable = document.root().isEmpty() && !document.problems().isEmpty();
        if (!unreadable) {
            String found = document.root().map(Yaml::kind).orElse("nothing");
            diagnostics.add(Diagnostic.at(
                            document.source().start(),
                            Code.WRONG_TYPE,
                            "a compose file must be a mapping, not " + found)
                    .withLabel("start with `services:`"));
        }
        return Optional.empty();
    }

    private Optional<ComposeVersion> version(Yaml.Mapping root) {
        Optional<Yaml> declared = root.get("version");
        if (declared.isEmpty() || dialect == ComposeDialect.PROJECT) {
            return Optional.of(ComposeVersion.LATEST);
        }
        Yaml version = declared.get();
        if (!(version instanceof Yaml.Scalar scalar) || !(scalar.value() instanceof ScalarValue.Text(var text))) {
            String written = Normalizers.scalarText(version).orElse("3.8");
            diagnostics.add(
                    Diagnostic.at(version.span(), Code.WRONG_TYPE, "`version` must be a string, not " + version.kind())
                            .withLabel("write \"" + written + "\" in quotes"));
            return Optional.of(ComposeVersion.LATEST);
        }
        if (dialect != ComposeDialect.DOCKER_STACK && isVersionTwo(root)) {
            return Optional.of(ComposeVersion.LATEST);
        }
        Optional<ComposeVersion> parsed = ComposeVersion.parse(text);
        if (parsed.isEmpty()) {
            diagnostics.add(Diagnostic.at(
                            version.span(),
                            Code.UNSUPPORTED_VERSION,
                            "compose file version `" + text + "` is not supported")
                    .withLabel(Suggestion.nearest(
                                    text,
                                    IntStream.rangeClosed(0, ComposeVersion.LATEST.minor())
                                            .mapToObj(minor -> "3." + minor)
                                            .toList())
                            .map(suggestion -> "did you mean `" + suggestion + "`?")
                            .orElse("use 3.0 to 3.13, or omit `version`")));
        }
        return parsed;
    }

    /** Versions 2.x are read as the latest version, which includes the Compose Specification, a superset of 2.x. */
    static boolean isVersionTwo(Yaml.Mapping root) {
        return root.get("version")
                .map(Normalizers::textOrEmpty)
                .filter(text -> text.matches("2(\\.[0-9]+)?"))
                .isPresent();
    }

    private Diagnostic diagnostic(YamlProblem problem) {
        Diagnostic diagnostic = Diagnostic.at(problem.span(), code(problem.kind()), problem.message());
        if (problem.kind() == YamlProblem.Kind.EXTRA_TEXT) {
            return diagnostic.asWarning();
        }
        if (problem.kind() == YamlProblem.Kind.EXTRA_DOCUMENT) {
            return dialect.toleratedByDocker(
                    diagnostic.withLabel("move this document to its own file and pass both with `-c`, or remove it"));
        }
        String note = problem.kind() == YamlProblem.Kind.DUPLICATE_KEY ? "first defined here" : "starts here";
        return problem.related().map(span -> diagnostic.withRelated(span, note)).orElse(diagnostic);
    }

    private static Code code(YamlProblem.Kind kind) {
        return switch (kind) {
            case ENCODING -> Code.YAML_ENCODING;
            case SYNTAX -> Code.YAML_SYNTAX;
            case DUPLICATE_KEY -> Code.DUPLICATE_KEY;
            case NON_TEXT_KEY -> Code.NON_TEXT_KEY;
            case MERGE -> Code.YAML_MERGE_KEY;
            case ALIAS -> Code.YAML_ALIAS;
            case EXPANSION -> Code.YAML_EXPANSION;
            case DEPTH -> Code.YAML_DEPTH;
            case NUMBER -> Code.YAML_NUMBER;
            case TAG -> Code.YAML_TAG;
            case EXTRA_DOCUMENT, EXTRA_TEXT -> Code.EXTRA_DOCUMENT;
        };
    }
}
