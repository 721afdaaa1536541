/** Tests of deploy and removal plans, on cluster states built step by step. */
@NullMarked
package io.stackctl.plan;

import org.jspecify.annotations.NullMarked;
