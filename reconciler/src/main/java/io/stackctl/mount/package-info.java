/** The one view of a service's mounts, from which every rule about storage reads. */
@NullMarked
package io.stackctl.mount;

import org.jspecify.annotations.NullMarked;
