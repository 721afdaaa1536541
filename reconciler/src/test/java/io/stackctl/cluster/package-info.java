/** Tests of the individual cluster state records. */
@NullMarked
package io.stackctl.cluster;

import org.jspecify.annotations.NullMarked;
