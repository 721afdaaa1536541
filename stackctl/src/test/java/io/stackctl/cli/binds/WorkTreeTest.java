package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkTreeTest {
    private static final String FILES =
            "a.log keep.log forced.log sub/b.log sub/c.txt sub/deep/c.txt top sub/top build/x sub/build data/.gitkeep"
                    + " data/db/x doc/a/b/x.pdf doc/x.pdf x.pdf cache/a/b v1 va #hash local out/keep.log w1 wz";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"2, sha1", "4, sha1", "2, sha256"})
    void itIgnoresWhatGitIgnores(int indexVersion, String hash) throws Exception {
        var project = new TestProject(directory);
        project.run("git", "init", "-q", "--object-format=" + hash);
        var names = List.of(FILES.split(" ", -1));
        for (var name : names) {
            project.write(name, "");
        }
        project.write(
                ".gitignore",
                "# comment\n*.log  \n!keep.log\n/top\nbuild/\ndata/*\n!data/.gitkeep\ndoc/**/*.pdf\ncache/**\nv[0-9]\nw[!0-9]\n\\#hash\nout\n");
        project.write("sub/.gitignore", "!b.log\r\n/?.txt\r\n");
        project.write(".git/info/exclude", "local\n");
        project.run("git", "add", "-f", "forced.log", "sub/b.log", "sub/deep/c.txt");
        project.run("git", "add", "-N", "va");
        project.run("git", "update-index", "--index-version", Integer.toString(indexVersion));

        var tree = WorkTree.containing(directory.resolve("sub"));

        assertThat(names.stream().filter(name -> tree.ignores(directory.resolve(name))))
                .containsExactlyInAnyOrderElementsOf(
                        project.run("git", "ls-files", "--others", "--ignored", "--exclude-standard")
                                .lines()
                                .toList())
                .contains("a.log", "local", "out/keep.log");
        assertThat(names.stream().filter(name -> tree.tracks(directory.resolve(name))))
                .containsExactlyInAnyOrder("forced.log", "sub/b.log", "sub/deep/c.txt", "va");
        assertThat(tree.isUntracked(directory.resolve("doc"))).isTrue();
        assertThat(tree.isUntracked(directory.resolve("sub"))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"2, sha1", "4, sha1", "2, sha256"})
    void aSplitIndexListsWhatGitLists(int indexVersion, String hash) throws Exception {
        var project = new TestProject(directory);
        project.run("git", "init", "-q", "--object-format=" + hash);
        project.run("git", "config", "splitIndex.maxPercentChange", "100");
        for (int i = 0; i < 600; i++) {
            project.write("part" + i / 200 + "/" + i, "");
        }
        project.run("git", "add", ".");
        project.run("git", "update-index", "--index-version", Integer.toString(indexVersion));
        project.run("git", "update-index", "--split-index");
        // The bitmap of deleted entries gets single bits, and runs of ones and of zeros.
        project.run("git", "rm", "-qr", "--cached", "part0/1", "part1", "part2/599");
        project.write("part0/2", "changed");
        project.write("added", "");
        project.run("git", "add", "part0/2", "added");
        var index = directory.resolve(".git/index");
        int hashBytes = hash.equals("sha1") ? 20 : 32;

        assertThat(GitIndex.read(index, hashBytes).orElseThrow())
                .containsExactlyElementsOf(
                        project.run("git", "ls-files").lines().toList());

        Files.delete(directory.resolve(
                project.run("git", "rev-parse", "--shared-index-path").strip()));
        assertThat(GitIndex.read(index, hashBytes)).isEmpty();
    }

    @Test
    void aSparseIndexListsTheFilesOfTheSelectedDirectoryOnly() throws Exception {
        var project = new TestProject(directory);
        project.run("git", "init", "-q");
        project.write("site/index.html", "");
        project.write("other/1", "");
        project.write("other/2", "");
        project.run("git", "add", ".");
        project.run("git", "-c", "user.name=test", "-c", "user.email=test@example.invalid", "commit", "-qm", "Add");

        project.run("git", "sparse-checkout", "set", "--sparse-index", "site");

        assertThat(GitIndex.read(directory.resolve(".git/index"), 20).orElseThrow())
                .containsExactly("other/", "site/index.html");
    }

    @Test
    void aSubmoduleHasItsOwnIndexAndIgnoreRules() throws Exception {
        var project = new TestProject(directory);
        project.run("git", "init", "-q");
        project.run("sh", "-ec", """
        echo dist/ >.gitignore; git init -q theme; cd theme
        mkdir dist; touch dist/app.css dist/app.map; echo '*.map' >.gitignore
        git add .; git -c user.name=test -c user.email=test@example.com commit -qm theme
        cd ..; git add . 2>/dev/null
        """);
        WorkTree tree = WorkTree.containing(directory);

        assertThat(tree.ignores(directory.resolve("theme/dist"))).isFalse();
        assertThat(tree.ignores(directory.resolve("theme/dist/app.css"))).isFalse();
        assertThat(tree.ignores(directory.resolve("theme/dist/app.map"))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"git@example.com:team/shop.git", "https://user:password@example.com/team/shop"})
    void everyCloneHasTheSameOrigin(String url) throws Exception {
        var project = new TestProject(directory);
        project.run("git", "init", "-q");
        project.run("git", "remote", "add", "origin", url);

        assertThat(WorkTree.origin(directory.resolve("docker"))).isEqualTo("shop/docker");
    }
}
