/**
 * Durability tests: acknowledged writes survive crashes, power failures and full disks, or the store reports why not.
 */
@NullMarked
package io.stackctl.node.store;

import org.jspecify.annotations.NullMarked;
