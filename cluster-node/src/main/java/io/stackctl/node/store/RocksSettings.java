package io.stackctl.node.store;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;
import org.rocksdb.WALRecoveryMode;

/**
 * RocksDB settings for the Raft log: small buffers, because entries are reread only at startup, and strict recovery. A
 * final record truncated by a crash is dropped, because it was never acknowledged. A damaged record anywhere else fails
 * the start, whereas RocksDB's default would silently discard everything after it. This recovery mode rules out
 * recycled log files.
 */
final class RocksSettings {
    private static final long MEBIBYTE = 1 << 20;

    /** The format that every release has written. RocksDB's default changes with its version, which could keep a manager from going back. */
    private static final int TABLE_FORMAT = 5;

    static {
        RocksLibrary.load();
        StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, database());
        StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, columns());
        StorageOptionsFactory.registerRocksDBTableFormatConfig(RocksDBLogStorage.class, table());
    }

    private RocksSettings() {}

    /** Triggers this class's initializer, which registers the settings for every log in this process. */
    static void register() {}

    static DBOptions database() {
        return new DBOptions()
                .setCreateIfMissing(true)
                .setCreateMissingColumnFamilies(true)
                .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
                .setParanoidChecks(true)
                .setMaxOpenFiles(256)
                .setMaxBackgroundJobs(2)
                .setMaxTotalWalSize(32 * MEBIBYTE)
                .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setMaxLogFileSize(MEBIBYTE)
                .setKeepLogFileNum(2)
                .setStatsDumpPeriodSec(0);
    }

    static ColumnFamilyOptions columns() {
        return new ColumnFamilyOptions()
                .setWriteBufferSize(4 * MEBIBYTE)
                .setMaxWriteBufferNumber(2)
                .setTargetFileSizeBase(8 * MEBIBYTE)
                .setMaxBytesForLevelBase(32 * MEBIBYTE)
                // Encrypted data does not compress.
                .setCompressionType(CompressionType.NO_COMPRESSION);
    }

    /** Returns jraft's column families: first the configurations, then all entries. */
    static List<ColumnFamilyDescriptor> families(ColumnFamilyOptions columns) {
        return List.of(
                new ColumnFamilyDescriptor("Configuration".getBytes(StandardCharsets.US_ASCII), columns),
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, columns));
    }

    private static BlockBasedTableConfig table() {
        return new BlockBasedTableConfig()
                .setFormatVersion(TABLE_FORMAT)
                .setBlockCache(new LRUCache(MEBIBYTE))
                .setBlockSize(16 * 1024);
    }
}
