package io.stackctl.node.volume.agent;

import io.stackctl.node.agent.link.ManagerLink.CommandStream;
import io.stackctl.node.docker.RuntimeFailure;
import io.stackctl.wire.proto.DumpBackup;
import io.stackctl.wire.proto.ResticAccess;
import io.stackctl.wire.proto.VolumeBackup;
import io.stackctl.wire.proto.VolumeRestore;
import java.io.IOException;

/** The volume commands that the backup feature implements. Each blocks until it is done. */
public interface VolumeBackups {
    /** Deletes the temporary data of a daemon that was killed. */
    void cleanUp();

    /** Deletes the local copy that is kept for the volume's next backup. */
    void discardMirror(String volume);

    void discardAllMirrors();

    /** Deletes everything that is kept between backups, now and after each running backup. */
    void close();

    void checkRepository(ResticAccess repository, CommandStream stream) throws IOException, InterruptedException;

    void backup(VolumeBackup command, CommandStream stream) throws IOException, InterruptedException;

    void dump(DumpBackup command, CommandStream stream) throws IOException, InterruptedException;

    void restore(VolumeRestore command, CommandStream stream) throws IOException, RuntimeFailure, InterruptedException;
}
