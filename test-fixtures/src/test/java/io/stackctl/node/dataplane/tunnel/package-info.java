@NullMarked
package io.stackctl.node.dataplane.tunnel;

import org.jspecify.annotations.NullMarked;
