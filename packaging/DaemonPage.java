/** Makes the man page stackd(8) from the output of {@code stackd --help}. */
final class DaemonPage {
    private DaemonPage() {}

    /** The help consists of the usage, a description, the options and notes, with empty lines between them. */
    static String of(String help) {
        var page = new StringBuilder(".TH STACKD 8 \"\" stackctl\n.SH NAME\nstackd \\- stackctl node daemon\n.SH SYNOPSIS\n");
        int paragraphs = 0;
        int options = 0;
        for (var line : help.stripTrailing().replace("-", "\\-").split("\n")) {
            if (line.isEmpty()) {
                page.append(paragraphs++ == 0 ? ".SH DESCRIPTION\n" : ".PP\n");
                continue;
            }
            var text = line.replaceFirst("^(Usage:)? *", "");
            if (line.startsWith("  \\-")) {
                var words = (text + " ").split(" +", 3);
                page.append(options++ == 0 ? ".SH OPTIONS\n" : "");
                page.append(".TP\n\\fB" + words[0] + "\\fR \\fI" + words[1] + "\\fR\n");
                text = words.length > 2 ? words[2].strip() : "";
            }
            if (!text.isEmpty()) {
                page.append("\\&" + text + "\n");
            }
        }
        return page + ".SH SEE ALSO\n.BR stackctl (1)\n";
    }
}
