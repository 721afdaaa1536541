package io.stackctl.node.control.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.stackctl.node.control.registry.CommandLookups.Scope;
import io.stackctl.node.docker.RegistryImage;
import io.stackctl.node.docker.RegistryLogin;
import io.stackctl.node.docker.RuntimeFailure;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CommandLookupsTest {
    private static final Scope COMMAND = new Scope("one", List.of("app:1@sha256:0"));

    private final CommandLookups lookups = new CommandLookups();
    private int pushes;

    /** The tag has moved before each request that reaches the registry. */
    private String digest(Scope scope, Optional<RegistryLogin> login) throws RuntimeFailure {
        return lookups.within(scope, (_, _) -> Optional.of(new RegistryImage("sha256:" + ++pushes, List.of())))
                .lookUp("app:1", login)
                .orElseThrow()
                .digest();
    }

    @Test
    void onlyTheSameCommandWithTheSameCredentialsReusesAnAnswer() throws RuntimeFailure {
        assertThat(digest(COMMAND, Optional.empty())).isEqualTo("sha256:1");
        assertThat(digest(COMMAND, Optional.empty())).isEqualTo("sha256:1");
        assertThat(digest(new Scope("two", COMMAND.deployedImages()), Optional.empty()))
                .isEqualTo("sha256:2");
        assertThat(digest(COMMAND, Optional.of(new RegistryLogin("e30=")))).isEqualTo("sha256:3");
    }

    @Test
    void aCommandAsksAgainAfterAnotherDeployHasChangedAnImage() throws RuntimeFailure {
        assertThat(digest(COMMAND, Optional.empty())).isEqualTo("sha256:1");
        assertThat(digest(new Scope("one", List.of("app:1@sha256:9")), Optional.empty()))
                .isEqualTo("sha256:2");
    }
}
