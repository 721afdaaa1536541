package io.stackctl.cli.binds;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GitCloneTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://example.com/team/shop",
                "https://Example.com:8443/Team/Shop.git/",
                "https://TOKEN@example.com/team/shop.git",
                "https://ci:TO/K@EN@example.com/team/shop.git",
                "https://example.com/team/shop.git?private_token=TO/KEN",
                "https://example.com/team/shop.git#TOKEN",
                "https://example.com/team/_git/shop",
                "ssh://git@example.com:2222/team/shop.git",
                "git://example.com/team/shop.git",
                "git@example.com:team/shop.git",
                "example.com:/team/shop"
            })
    void everySpellingHasOneNameWithoutCredentials(String url) {
        assertThat(GitRemotes.name(url, directory)).contains("example.com/team/shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://ci:TO?KEN@example.com/team/shop",
                "https://example.com/team/shop?token=TO@KEN/x",
                "ext::ssh -i TOKEN example.com %S shop",
                ""
            })
    void aUrlWhoseCredentialsAreUnclearIsIgnored(String url) {
        assertThat(GitRemotes.name(url, directory)).isEmpty();
    }

    @Test
    void worktreesShareTheRemotesAndASubmoduleHasItsOwn() throws Exception {
        shell("""
                git init -q theme; commit theme
                git init -q shop; commit shop; cd shop
                git remote add upstream https://example.com/team/shop.git
                git remote add origin 'https://me:a;b@example.com/me/shop.git'
                git worktree add -q ../review
                git -c protocol.file.allow=always submodule -q add "$PWD/../theme" theme
                git -C theme remote set-url origin git@example.com:team/theme
                """);

        assertThat(cloneOf("shop").remotes()).containsExactly("example.com/me/shop", "example.com/team/shop");
        assertThat(cloneOf("review").remotes()).isEqualTo(cloneOf("shop").remotes());
        assertThat(cloneOf("shop/theme").remotes()).containsExactly("example.com/team/theme");
        assertThat(GitClone.containing(directory.resolve("theme"))).isEmpty();
    }

    @Test
    void commitsAreFoundLooseAndInPacks() throws Exception {
        shell("""
                git init -q shop; git -C shop remote add origin https://example.com/team/shop
                for i in 1 2 3 4 5 6; do commit shop; done; git -C shop gc -q; commit shop
                git -C shop rev-list HEAD >commits
                """);

        assertThat(Files.readAllLines(directory.resolve("commits"))).hasSize(7).allMatch(cloneOf("shop")::hasCommit);
        assertThat(cloneOf("shop").hasCommit("8".repeat(40))).isFalse();
        assertThat(cloneOf("shop").hasCommit("../config")).isFalse();
    }

    private GitClone cloneOf(String name) {
        return GitClone.containing(directory.resolve(name)).orElseThrow();
    }

    private void shell(String script) throws Exception {
        String commit =
                "commit() { git -C $1 -c user.name=t -c user.email=t@example.com commit -q --allow-empty -m $1; }\n";
        new TestProject(directory).run("sh", "-ec", commit + script);
    }
}
