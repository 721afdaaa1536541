/** Exchanges the OpenID Connect (OIDC) token of a CI job for a short-lived client certificate, under rules that admins add. */
@NullMarked
package io.stackctl.node.control.oidc;

import org.jspecify.annotations.NullMarked;
