package io.stackctl.compose;

/** Provides this module's access to files on the host that runs the CLI. */
public interface Files {
    /** The file name that means standard input. */
    String STANDARD_INPUT = "-";

    /** Returns the absolute path of the working directory. */
    String workingDirectory();

    /**
     * Reads a whole file.
     *
     * @param path absolute, or {@link #STANDARD_INPUT}; implementations refuse files larger than {@link
     *     Limits#FILE_BYTES}
     */
    Content read(String path);

    /** The result of reading a file. */
    sealed interface Content {
        /** The content of a file. It may be secret, so {@code toString} shows only its size. */
        final class Found implements Content {
            private final byte[] bytes;

            public Found(byte[] bytes) {
                this.bytes = bytes.clone();
            }

            public byte[] bytes() {
                return bytes.clone();
            }

            @Override
            public String toString() {
                return bytes.length + " bytes";
            }
        }

        /**
         * The file could not be read.
         *
         * @param reason a description for the user, such as {@code no such file or directory}
         */
        record Failed(String reason) implements Content {}
    }
}
