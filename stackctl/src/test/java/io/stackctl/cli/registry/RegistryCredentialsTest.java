package io.stackctl.cli.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stackctl.cli.framework.CommandContext;
import io.stackctl.cli.framework.CommandException;
import io.stackctl.cli.framework.GlobalOptions;
import io.stackctl.cli.framework.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading registry credentials from Docker's config.json and from the credential helpers that it names. */
class RegistryCredentialsTest {
    private static final String APP = "private.example:5000/app:1";

    @TempDir
    private Path directory = Path.of("");

    private final ByteArrayOutputStream reported = new ByteArrayOutputStream();
    private final TreeMap<String, String> variables = new TreeMap<>();

    @Test
    void namesAndPasswordsComeFromTheFileAsDockerWritesIt() throws Exception {
        config("{\n\t\"auths\": {\n\t\t\"private.example:5000\": {\n\t\t\t\"auth\": \"" + base64("jane:a:b\"$c")
                + "\"\n\t\t},\n\t\t\"other.example\": {\"auth\": \"" + base64("x:y") + "\"}\n\t}\n}");
        assertThat(logins(APP))
                .containsExactly(
                        Map.entry(
                                "private.example:5000",
                                "{\"username\":\"jane\",\"password\":\"a:b\\\"$c\",\"serveraddress\":\"private.example:5000\",\"stackctl_source\":\"config.json\"}"));
    }

    @Test
    void imagesWithoutAHostUseTheLoginToDockersOwnRegistry() throws Exception {
        config("{\"auths\": {\"https://index.docker.io/v1/\": {\"auth\": \"" + base64("jane:pw") + "\"}}}");
        assertThat(logins("jane/app", "index.docker.io/jane/other"))
                .containsExactly(
                        Map.entry(
                                "docker.io",
                                "{\"username\":\"jane\",\"password\":\"pw\",\"serveraddress\":\"https://index.docker.io/v1/\",\"stackctl_source\":\"config.json\"}"));
    }

    @Test
    void anAddressOfTheRegistryIsAsGoodAsItsName() throws Exception {
        config("{\"auths\": {\"https://private.example:5000/v2/\": {\"auth\": \"" + base64("jane:pw") + "\"}}}");
        assertThat(logins(APP)).containsOnlyKeys("private.example:5000");
    }

    @Test
    void aTokenTakesThePlaceOfThePassword() throws Exception {
        config("{\"auths\": {\"private.example:5000\": {\"auth\": \"" + base64("jane:")
                + "\", \"identitytoken\": \"ey.long\"}}}");
        assertThat(logins(APP).values())
                .containsExactly(
                        "{\"username\":\"jane\",\"identitytoken\":\"ey.long\",\"serveraddress\":\"private.example:5000\",\"stackctl_source\":\"config.json\"}");
    }

    @Test
    void theVariableComesBeforeTheFileRegistryByRegistry() throws Exception {
        config("{\"auths\": {\"private.example:5000\": {\"auth\": \"" + base64("file:pw")
                + "\"}, \"other.example\": {\"auth\": \"" + base64("file:pw") + "\"}}}");
        variables.put(
                "DOCKER_AUTH_CONFIG",
                "{\"auths\": {\"private.example:5000\": {\"auth\": \"" + base64("pipeline:pw") + "\"},"
                        + " \"docker.io\": {\"auth\": \"" + base64("hub:pw") + "\"}}}");
        var logins = logins(APP, "other.example/app", "app:1");
        assertThat(logins.get("private.example:5000")).contains("\"username\":\"pipeline\"");
        assertThat(logins.get("other.example")).contains("\"username\":\"file\"");
        assertThat(logins.get("docker.io")).contains("\"username\":\"hub\"");
        assertThat(reported.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void aDamagedVariableIsNamedWithoutWhatItHoldsAndTheFileIsRead() throws Exception {
        config("{\"auths\": {\"private.example:5000\": {\"auth\": \"" + base64("file:pw") + "\"}}}");
        variables.put("DOCKER_AUTH_CONFIG", "{\"auths\": {\"private.example:5000\": {\"auth\": \"c2VjcmV0");
        assertThat(logins(APP).values()).singleElement().asString().contains("\"username\":\"file\"");
        assertThat(reported.toString(StandardCharsets.UTF_8))
                .contains("DOCKER_AUTH_CONFIG")
                .doesNotContain("c2VjcmV0");
    }

    @Test
    void aHelperIsQueriedOverItsStandardInput() throws Exception {
        config("{\"auths\": {\"private.example:5000\": {}}, \"credsStore\": \"test\"}");
        helper("test", """
                [ "$1" = get ] && read -r server
                printf '{"ServerURL":"%s","Username":"jane","Secret":"for %s"}' "$server" "$server"
                """);
        assertThat(logins(APP).values())
                .containsExactly("{\"username\":\"jane\",\"password\":\"for private.example:5000\","
                        + "\"serveraddress\":\"private.example:5000\",\"stackctl_source\":\"docker-credential-test\"}");
    }

    @Test
    void theHelperOfARegistryComesBeforeTheOneForAll() throws Exception {
        config("{\"credHelpers\": {\"private.example:5000\": \"cloud\"}, \"credsStore\": \"missing\"}");
        helper("cloud", "echo '{\"Username\":\"<token>\",\"Secret\":\"ey.long\"}'");
        assertThat(logins(APP).values())
                .containsExactly(
                        "{\"identitytoken\":\"ey.long\",\"serveraddress\":\"private.example:5000\",\"stackctl_source\":\"docker-credential-cloud\"}");
    }

    @Test
    void aHelperWithoutALoginIsNoError() throws Exception {
        config("{\"credsStore\": \"test\"}");
        helper("test", "echo credentials not found in native keychain; exit 1");
        assertThat(logins(APP)).isEmpty();
        assertThat(reported.toString(StandardCharsets.UTF_8))
                .contains("no credentials found for private.example:5000; run docker login first");
    }

    @Test
    void aHelperThatFailsIsNamedWithItsOwnMessage() throws Exception {
        config("{\"credsStore\": \"test\"}");
        helper("test", "echo the key ring is locked; exit 1");
        assertThatThrownBy(() -> logins(APP))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("docker-credential-test")
                .hasMessageContaining("the key ring is locked");
    }

    @Test
    void aHelperThatIsNotThereIsNamed() throws Exception {
        config("{\"credsStore\": \"absent\"}");
        assertThatThrownBy(() -> logins(APP))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("docker-credential-absent");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " \t\r\n",
                "\uFEFF",
                "\uFEFF{}\r\n",
                "\t{}\n\t",
                "null\n",
                "{\"auths\":null,\"credsStore\":null,\"credHelpers\":null}",
                "{\"auths\":{\"private.example:5000\":null}}",
                "{\"auths\":{\"private.example:5000\":{\"auth\":null}}}"
            })
    void aFileWithoutSettingsHasNoCredentials(String content) throws Exception {
        config(content);
        assertThat(logins(APP)).isEmpty();
    }

    @Test
    void aDamagedFileDoesNotMatterIfTheVariableHasTheCredentials() throws Exception {
        config("{");
        variables.put(
                "DOCKER_AUTH_CONFIG",
                "{\"auths\": {\"private.example:5000\": {\"auth\": \"" + base64("ci:pw") + "\"}}}");
        assertThat(logins(APP)).containsOnlyKeys("private.example:5000");
    }

    @Test
    void anEmptyDirectoryVariableSelectsTheHomeDirectory() throws Exception {
        Files.writeString(
                Files.createDirectory(directory.resolve(".docker")).resolve("config.json"),
                "{\"credsStore\": \"home\"}");
        var config = DockerConfig.of(Map.of("HOME", directory.toString(), "DOCKER_CONFIG", ""));
        assertThat(config.helper("private.example:5000")).contains("home");
    }

    @Test
    void aDamagedFileIsNamedWithoutWhatItHolds() throws Exception {
        config("{\"auths\": {\"private.example:5000\": {\"auth\": \"c2VjcmV0");
        assertThatThrownBy(() -> logins(APP))
                .isInstanceOf(CommandException.class)
                .hasMessageContaining("config.json")
                .hasMessageNotContaining("c2VjcmV0");
    }

    /** Returns the credentials by registry, as the JSON that Docker Engine reads. */
    private Map<String, String> logins(String... images) throws Exception {
        var terminal = new Terminal(
                new PrintStream(new ByteArrayOutputStream()),
                new PrintStream(reported, true, StandardCharsets.UTF_8),
                new ByteArrayInputStream(new byte[0]),
                false,
                false);
        var environment = new TreeMap<>(variables);
        environment.put("DOCKER_CONFIG", directory.toString());
        environment.put("PATH", directory + ":/usr/bin:/bin");
        var context = new CommandContext(
                terminal,
                environment,
                InstantSource.system(),
                _ -> {
                    throw new AssertionError("no daemon is needed");
                },
                new GlobalOptions());
        var logins = new TreeMap<String, String>();
        RegistryCredentials.of(context, List.of(images))
                .forEach((registry, login) ->
                        logins.put(registry, new String(Base64.getUrlDecoder().decode(login), StandardCharsets.UTF_8)));
        return logins;
    }

    private void config(String json) throws IOException {
        Files.writeString(directory.resolve("config.json"), json);
    }

    private void helper(String name, String script) throws IOException {
        var file = Files.writeString(directory.resolve("docker-credential-" + name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
