/** What the daemon provides on the host for containers to mount, such as the tmpfs with secrets and configs. */
@NullMarked
package io.stackctl.node.docker.mount;

import org.jspecify.annotations.NullMarked;
