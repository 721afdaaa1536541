/** Access to a running container: exec, attach, file copies and resource usage. */
@NullMarked
package io.stackctl.node.docker.exec;

import org.jspecify.annotations.NullMarked;
