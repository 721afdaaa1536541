package io.stackctl.cli.provision;

import io.stackctl.cli.client.ClusterClient;
import io.stackctl.cli.client.connection.ClusterException;
import io.stackctl.cli.client.connection.HostAddress;
import io.stackctl.cli.framework.CommandException;
import java.nio.file.Path;
import java.util.List;

/** Root access to a host. */
interface RemoteShell {
    HostAddress.Ssh address();

    /** The name or address that the user's SSH configuration gives the host. */
    String hostName();

    /** Lets the user reach the daemon without sudo. */
    void grantAccess() throws CommandException, InterruptedException;

    /** Whether the login is an ordinary user who uses sudo. */
    boolean usesSudo();

    /** Runs a step of {@code host.sh} and returns what it printed. The arguments must not be secret. */
    String run(List<String> step) throws CommandException, InterruptedException;

    /** Uploads the package that the {@code install_node} step of {@code host.sh} installs. */
    void upload(Path file) throws CommandException, InterruptedException;

    /** Connects to the host's daemon. */
    ClusterClient connect() throws ClusterException, InterruptedException;

    void close();
}
