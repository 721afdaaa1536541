package io.stackctl.cli.ci;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A deploy as a JUnit XML test suite, with one test case per service. */
public record JUnitReport(String stack, Duration duration, List<Case> cases) {
    /**
     * The test case of one service.
     *
     * @param problem why the service does not match the compose file; empty if it does
     * @param lines details of the problem, such as health check output or the tail of a log
     */
    public record Case(String name, Optional<String> problem, List<String> lines) {
        public Case {
            lines = List.copyOf(lines);
        }
    }

    public JUnitReport {
        cases = List.copyOf(cases);
    }

    public String xml() {
        long failures = cases.stream()
                .filter(testCase -> testCase.problem().isPresent())
                .count();
        var seconds = String.format(Locale.ROOT, "%.3f", duration.toMillis() / 1000.0);
        var counts =
                " tests=\"" + cases.size() + "\" failures=\"" + failures + "\" errors=\"0\" time=\"" + seconds + "\"";
        var xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        xml.append("<testsuites").append(counts).append(">\n");
        xml.append("  <testsuite name=\"")
                .append(escape(stack))
                .append('"')
                .append(counts)
                .append(">\n");
        cases.forEach(testCase -> add(xml, testCase));
        return xml.append("  </testsuite>\n</testsuites>\n").toString();
    }

    private void add(StringBuilder xml, Case testCase) {
        xml.append("    <testcase classname=\"").append(escape(stack)).append("\" name=\"");
        xml.append(escape(testCase.name())).append('"');
        if (testCase.problem().isEmpty()) {
            xml.append("/>\n");
            return;
        }
        var problem = escape(testCase.problem().get());
        xml.append(">\n      <failure message=\"").append(problem).append("\">");
        // GitLab shows only the element's text, so repeat the message there.
        xml.append(problem);
        testCase.lines().forEach(line -> xml.append("&#10;").append(escape(line)));
        xml.append("</failure>\n    </testcase>\n");
    }

    /** Escapes text. XML 1.0 forbids most control characters, even as character references. */
    private static String escape(String raw) {
        var clean = new StringBuilder();
        raw.codePoints().forEach(code -> {
            switch (code) {
                case '&' -> clean.append("&amp;");
                case '<' -> clean.append("&lt;");
                case '>' -> clean.append("&gt;");
                case '"' -> clean.append("&quot;");
                case '\n' -> clean.append("&#10;");
                case '\t' -> clean.append("&#9;");
                default -> clean.appendCodePoint(isValidXmlChar(code) ? code : '\uFFFD');
            }
        });
        return clean.toString();
    }

    private static boolean isValidXmlChar(int code) {
        return (code >= 0x20 && code <= 0xD7FF) || (code >= 0xE000 && code <= 0xFFFD) || code >= 0x10000;
    }
}
