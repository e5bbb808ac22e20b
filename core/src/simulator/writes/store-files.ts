/**
 * Computes the space that TiKV counts as used besides its SST files. Source: tikv/tikv
 * components/server/src/server.rs, init_storage_stats_task.
 */

import { sum } from '../../base/collections/sum';
import { mib } from '../../base/units/factors';
import type { InstanceSettings } from '../../input/config/instance-settings';

/** All sizes are in bytes. Written bytes are counted for one copy, before compression. */
export class StoreFiles {
  /** The total size of one memtable of each column family. */
  private readonly bufferBytes: number;

  /**
   * `fileBytes` is the size of a Raft Engine file, or 0 if RocksDB holds the log. `purgeBytes` is
   * `raft-engine.purge-threshold`. `diskPerByte` is the space that a byte takes in an SST file.
   */
  constructor(
    { amount }: InstanceSettings,
    readonly fileBytes: number,
    private readonly purgeBytes: number,
    private readonly diskPerByte: number,
  ) {
    const buffers = Object.entries({ defaultcf: 128 * mib, writecf: 128 * mib, lockcf: 32 * mib });
    this.bufferBytes = sum(
      buffers.map(([name, defaultBytes]) => amount(`rocksdb.${name}.write-buffer-size`) || defaultBytes),
    );
  }

  /**
   * Returns the size of the Raft log on disk. `appendedBytes` were written to the log, and the Regions still need
   * `keptBytes` of them, with all stores up. Raft Engine deletes no file until the log reaches `purgeBytes`. Source: tikv/raft-engine
   * src/purge.rs, needs_rewrite_log_files, and src/file_pipe_log/pipe.rs, total_size.
   */
  logBytes(keptBytes: number, appendedBytes: number): number {
    const { fileBytes, purgeBytes } = this;
    if (fileBytes === 0) return keptBytes;
    const bytes = Math.min(purgeBytes, Math.max(keptBytes, appendedBytes));
    // Raft Engine counts an open file as full. The `+ 1` is the open file of its second queue, the rewrite queue.
    return (Math.max(1, Math.ceil(bytes / fileBytes)) + 1) * fileBytes;
  }

  /**
   * Returns how much more space recent writes take in memtables than they would in SST files. Flushes are ignored: once
   * filled, the memtables count as full, because the peak use decides when a store refuses writes. Source: tikv/tikv
   * components/engine_rocks/src/util.rs, get_engine_cf_used_size.
   */
  memtableBytes(writtenBytes: number): number {
    return Math.min(writtenBytes, this.bufferBytes) * Math.max(0, 1 - this.diskPerByte);
  }
}
