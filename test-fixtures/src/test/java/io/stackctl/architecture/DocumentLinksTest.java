package io.stackctl.architecture;

import static io.stackctl.architecture.SourceTree.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links in all Markdown files, and that the manual's index is complete. */
class DocumentLinksTest {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)[^)]*\\)");
    private static final Pattern ABSOLUTE = Pattern.compile("[a-z]+:.*");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");

    @Test
    void everyRelativeLinkResolves() throws IOException {
        var pages = SourceTree.files("md");
        var broken = new ArrayList<String>();
        for (var page : pages) {
            brokenLinks(page).forEach(link -> broken.add(ROOT.relativize(page) + ": " + link));
        }
        assertThat(pages).contains(ROOT.resolve("README.md"));
        assertThat(broken).as("links to a missing file or heading").isEmpty();
    }

    @Test
    void theIndexListsEveryPageOfTheManual() throws IOException {
        var index = ROOT.resolve("docs/README.md");
        var listed = links(index).stream().map(link -> target(index, link)).toList();
        var directories = List.of(ROOT.resolve("docs"), ROOT.resolve("docs/guides"), ROOT.resolve("docs/reference"));
        var unlisted = SourceTree.files("md").stream()
                .filter(page -> directories.contains(page.getParent()))
                .filter(page -> !page.equals(index) && !listed.contains(page));
        assertThat(unlisted).as("pages that docs/README.md does not link to").isEmpty();
    }

    @Test
    void theListOfFallbacksNamesExistingTests() throws IOException {
        List<Path> sources = SourceTree.files("java");
        String page = Files.readString(ROOT.resolve("docs/checklists/fallback.md"));
        var tests =
                Pattern.compile("`(\\w+Test)#(\\w+)`").matcher(page).results().toList();

        assertThat(tests).isNotEmpty();
        for (var test : tests) {
            var code = new StringBuilder();
            for (Path source : sources) {
                if (source.endsWith(test.group(1) + ".java")) {
                    code.append(Files.readString(source));
                }
            }
            assertThat(code.indexOf("void " + test.group(2) + "("))
                    .as("position of %s", test.group())
                    .isNotNegative();
        }
    }

    @Test
    void missingFilesAndHeadingsAreReported(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("other.md"), "# The `x-lease` key\n## Twice\n## Twice\n");
        var page = Files.writeString(directory.resolve("page.md"), """
                # Top
                [a](#top) [b](other.md#the-x-lease-key) [c](other.md#twice-1) [d](https://example.com/) `[e](code.md)`
                [f](gone.md) [g](other.md#top) [h](#comment)
                ```sh
                # comment
                ```
                """);
        assertThat(brokenLinks(page)).containsExactly("gone.md", "other.md#top", "#comment");
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        var broken = new ArrayList<String>();
        for (var link : links(page)) {
            var target = target(page, link);
            int hash = link.indexOf('#');
            if (!Files.exists(target) || (hash >= 0 && !anchors(target).contains(link.substring(hash + 1)))) {
                broken.add(link);
            }
        }
        return broken;
    }

    private static List<String> links(Path page) throws IOException {
        return LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(link -> !ABSOLUTE.matcher(link).matches())
                .toList();
    }

    private static Path target(Path page, String link) {
        var file = link.replaceFirst("#.*", "");
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }

    /** Derives anchors as GitHub does: punctuation is dropped, and repeated headings are numbered. */
    private static Set<String> anchors(Path page) throws IOException {
        var anchors = new HashSet<String>();
        for (var heading : HEADING.matcher(prose(page)).results().toList()) {
            var name = LINK.matcher(heading.group(1))
                    .replaceAll("")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            var anchor = name;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = name + "-" + repeat;
            }
        }
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
