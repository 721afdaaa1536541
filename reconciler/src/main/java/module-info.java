import org.jspecify.annotations.NullMarked;

/**
 * Specs, cluster state and all decisions about them, as pure functions. The module has no runtime dependencies, so nothing
 * in it can use an I/O, networking, clock or logging library.
 */
@NullMarked
@SuppressWarnings({
    "requires-automatic", // RecordBuilder declares its module name only in its manifest.
    "module" // The target of the qualified exports is compiled after this module.
})
module io.stackctl.reconciler {
    requires static transitive org.jspecify;
    requires static io.soabase.recordbuilder.core;
    requires static java.compiler; // For @Generated.

    exports io.stackctl.spec;
    exports io.stackctl.spec.archive;
    exports io.stackctl.spec.limits;
    exports io.stackctl.cluster;
    exports io.stackctl.release;
    exports io.stackctl.plan;
    exports io.stackctl.policy;
    exports io.stackctl.schedule;
    exports io.stackctl.volume;
    exports io.stackctl.reconcile;
    exports io.stackctl.inspect;
    exports io.stackctl.event;
    exports io.stackctl.template;
    exports io.stackctl.view;
    exports io.stackctl.option to
            io.stackctl.compose;
    exports io.stackctl.plan.rules to
            io.stackctl.compose;
    exports io.stackctl.spec.backup to
            io.stackctl.compose;
    exports io.stackctl.spec.project to
            io.stackctl.compose;
    exports io.stackctl.spec.standby to
            io.stackctl.compose;
    exports io.stackctl.spec.standby.rules to
            io.stackctl.compose;
    exports io.stackctl.text to
            io.stackctl.compose;
}
