package io.stackctl.node.backup.restic;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/** Reads the output of {@code restic backup}. Its JSON form is not used, because in 0.14 that omits the text of errors. */
final class BackupOutput {
    private static final Pattern STATUS =
            Pattern.compile("\\[[0-9:]+] (?:[0-9.]+% +)?[0-9]+ files,? ([0-9]+(?:\\.[0-9]+)?) ([BKMGT])");
    private static final String UNITS = "BKMGT";

    private BackupOutput() {}

    /** Reports the bytes that restic has processed, and returns its last line about a snapshot. */
    static String read(InputStream output, LongConsumer progress) throws IOException {
        var lines = new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8));
        String result = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            var status = STATUS.matcher(line);
            if (status.lookingAt()) {
                progress.accept(
                        (long) Math.scalb(Double.parseDouble(status.group(1)), 10 * UNITS.indexOf(status.group(2))));
            } else if (line.startsWith("snapshot ")) {
                result = line;
            }
        }
        return result;
    }
}
