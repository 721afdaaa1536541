/**
 * Output of list and inspect commands: the layout, rows and filters of each kind of object, matching Docker's. Start at
 * {@link io.stackctl.cli.listing.TaskRows}, the most complete example.
 */
@NullMarked
package io.stackctl.cli.listing;

import org.jspecify.annotations.NullMarked;
