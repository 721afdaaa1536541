/** Generated builders for the copy methods of the records in the parent package. They are not exported. */
@NullMarked
@RecordBuilder.Include({
    ClusterSettings.class,
    ClusterState.class,
    Network.class,
    Node.class,
    Node.Description.class,
    Service.class,
    Stack.class,
    StackRevision.class,
    Status.class,
    Task.class,
    Trust.class
})
@RecordBuilder.Options(
        suffix = "Copy",
        copyMethodName = "of",
        enableWither = false,
        enableGetters = false,
        addStaticBuilder = false)
package io.stackctl.cluster.copy;

import io.stackctl.cluster.Stack;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.stackctl.cluster.ClusterSettings;
import io.stackctl.cluster.ClusterState;
import io.stackctl.cluster.Network;
import io.stackctl.cluster.Node;
import io.stackctl.cluster.Service;
import io.stackctl.cluster.StackRevision;
import io.stackctl.cluster.Status;
import io.stackctl.cluster.Task;
import io.stackctl.cluster.Trust;
import org.jspecify.annotations.NullMarked;
