/**
 * Tests against the oracle corpus: real compose files with Docker's recorded output. The corpus is stored outside the
 * repository; if it is absent, the test reports that it ran no cases. The entry point is {@link
 * io.stackctl.corpus.CorpusTest}.
 */
@NullMarked
package io.stackctl.corpus;

import org.jspecify.annotations.NullMarked;
