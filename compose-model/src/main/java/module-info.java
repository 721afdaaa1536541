import org.jspecify.annotations.NullMarked;

/** Converts compose files to stack specs and back, and reports errors with their source positions. */
@NullMarked
module io.stackctl.compose {
    requires transitive io.stackctl.reconciler;
    requires transitive tools.jackson.databind;
    requires transitive tools.jackson.dataformat.yaml;
    requires static transitive org.jspecify;
    requires com.networknt.schema;
    requires org.snakeyaml.engine;

    exports io.stackctl.compose;
    exports io.stackctl.compose.model;
    exports io.stackctl.convert;
    exports io.stackctl.diagnostic;
    exports io.stackctl.yaml;
}
