/** Tests of the individual rules of the reconciler's stages. The simulation covers their interaction. */
@NullMarked
package io.stackctl.reconcile;

import org.jspecify.annotations.NullMarked;
