package io.stackctl.node.store;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Determines why Raft failed to start. jraft reports only the failure, and writes the cause to its own log output. */
final class LogDiagnosis {
    private LogDiagnosis() {}

    static StoreException of(RaftDirectory directory, DiskSpace space) {
        try (var options = RocksSettings.database();
                var columns = RocksSettings.columns()) {
            open(options, directory.logDirectory(), RocksSettings.families(columns));
            return space.explain("cannot start Raft");
        } catch (RocksDBException failed) {
            return new StoreException(
                    "cannot open the Raft log in " + directory.logDirectory() + ": " + failed.getMessage() + ". "
                            + StoreException.REPLACE_DATA,
                    failed);
        }
    }

    private static void open(DBOptions options, Path log, List<ColumnFamilyDescriptor> families)
            throws RocksDBException {
        var handles = new ArrayList<ColumnFamilyHandle>();
        var database = RocksDB.openReadOnly(options, log.toString(), families, handles);
        handles.forEach(ColumnFamilyHandle::close);
        database.close();
    }
}
