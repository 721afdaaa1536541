/** Generated builders for the copy methods of the records in the parent package. They are not exported. */
@NullMarked
@RecordBuilder.Include({ContainerSpec.class, NodeAccess.class, Privileges.class, ServiceSpec.class, StackSpec.class})
@RecordBuilder.Options(
        suffix = "Copy",
        copyMethodName = "of",
        enableWither = false,
        enableGetters = false,
        addStaticBuilder = false)
package io.stackctl.spec.copy;

import io.soabase.recordbuilder.core.RecordBuilder;
import io.stackctl.spec.ContainerSpec;
import io.stackctl.spec.NodeAccess;
import io.stackctl.spec.Privileges;
import io.stackctl.spec.ServiceSpec;
import io.stackctl.spec.StackSpec;
import org.jspecify.annotations.NullMarked;
