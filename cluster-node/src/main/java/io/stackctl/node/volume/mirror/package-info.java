/** Local copies of volumes that are in use, as of one instant. Updating a copy costs a scan, plus what has changed. */
@NullMarked
package io.stackctl.node.volume.mirror;

import org.jspecify.annotations.NullMarked;
