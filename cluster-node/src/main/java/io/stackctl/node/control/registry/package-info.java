/** Resolves the images of a request to digests, with the caller's registry credentials. */
@NullMarked
package io.stackctl.node.control.registry;

import org.jspecify.annotations.NullMarked;
