package io.stackctl.compose;

import com.networknt.schema.Error;
import io.stackctl.diagnostic.Diagnostics;
import io.stackctl.yaml.Yaml;
import io.stackctl.yaml.YamlPath;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Validates a file against the schema of its version and removes the invalid parts, so that later phases can rely on
 * the structure and still find further errors.
 */
final class SchemaCheck {
    private final ComposeDialect dialect;
    private final Diagnostics.Collector diagnostics;

    SchemaCheck(ComposeDialect dialect, Diagnostics.Collector diagnostics) {
        this.dialect = dialect;
        this.diagnostics = diagnostics;
    }

    Yaml.Mapping check(Yaml.Mapping file, ComposeVersion version) {

        VersionedSchema schema = VersionedSchema.of(version, dialect);
        JsonNode view = JsonView.of(file, dialect);
        SchemaMessages messages = new SchemaMessages(schema, version, file);
        List<YamlPath> invalid = new ArrayList<>();
        for (Error error : schema.validate(view)) {
            YamlPath path = path(error);
            diagnostics.add(messages.diagnostic(error, path));
            invalid.add(messages.invalidPart(error, path));
        }
        return invalid.isEmpty() ? file : (Yaml.Mapping) Pruner.without(file, invalid);
    }

    private static YamlPath path(Error error) {
        YamlPath path = YamlPath.ROOT;
        for (int i = 0; i < error.getInstanceLocation().getNameCount(); i++) {
            path = path.child(error.getInstanceLocation().getName(i));
        }
        return path;
    }
}
