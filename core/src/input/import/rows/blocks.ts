/** Stores entries as TiKV does in RocksDB's last level. Source: TiKV v8.5.0, components/txn_types and its default settings. */

import { sum } from '../../../base/collections/sum';
import { byte, compressedLength, littleEndian, padded, varint } from './bytes';
import type { KeyValue } from './entries';

const blockBytes = 32 * 1024;
/** Every 16th key of a block is whole. The others leave out what they share with the key before. */
const restartInterval = 16;
/** The Bloom filter of the write column family has 10 bits a key. */
const filterBytesPerKey = 1.25;
/** A longer value goes to the default column family. */
const maxShortValueBytes = 255;
/** An arbitrary timestamp, inverted for a key and as a varint for a value. */
const [timestampInKey, timestampInValue] = [
  '\xf9\xb1\x5d\x27\x93\xc3\xff\xfe',
  '\x81\x80\xf0\xe1\x86\xdb\xa8\xa7\x06',
];
/** The type and the sequence number that RocksDB adds to a key. */
const keyTrailer = '\x01\0\0\0\0\0\0\0';

/** Returns an entry's key in RocksDB, its value in the write column family, and any value in the default one. */
function versioned([ownKey, value]: KeyValue): readonly [key: string, write: string, longValue?: string] {
  const [key, write] = [`z${padded(ownKey)}${timestampInKey}`, `P${timestampInValue}`];
  return value.length <= maxShortValueBytes
    ? [key, `${write}v${byte(value.length)}${value}`]
    : [key, write, value];
}

/** Returns the bytes that Regions count for the entries. */
export function countedBytes(entries: readonly KeyValue[]): number {
  return sum(
    entries
      .map(versioned)
      .map(([key, write, long]) => key.length + write.length + (long ? key.length + long.length : 0)),
  );
}

/** Returns the bytes that Regions count for the entries, and their bytes on disk if all have one timestamp. */
export function storedBytes(entries: readonly KeyValue[]): { counted: number; disk: number } {
  const [writes, longValues] = [new ColumnFamily(), new ColumnFamily()];
  for (const [ownKey, value] of entries.toSorted((a, b) => (a[0] < b[0] ? -1 : 1))) {
    const [key, write, longValue] = versioned([ownKey, value]);
    writes.add(key, write);
    if (longValue !== undefined) longValues.add(key, longValue);
  }
  // Inside the literal, these calls can hit a bug of V8 that `server/bin/load.cjs` describes. A library cannot set its flag.
  const counted = countedBytes(entries);
  const disk = writes.diskBytes() + longValues.diskBytes() + filterBytesPerKey * entries.length;
  return { counted, disk };
}

/** Packs sorted entries into blocks, and keeps only the sizes of the full ones. */
class ColumnFamily {
  private readonly full = { rawBytes: 0, diskBytes: 0 };
  private block = { entries: '', restarts: '', lastKey: '', count: 0 };

  add(key: string, value: string): void {
    const { block, full } = this;
    let shared = 0;
    if (block.count++ % restartInterval === 0) block.restarts += littleEndian(block.entries.length, 4);
    else while (shared < key.length && key.charCodeAt(shared) === block.lastKey.charCodeAt(shared)) shared++;
    const unshared = key.slice(shared) + keyTrailer;
    block.entries += varint(shared) + varint(unshared.length) + varint(value.length) + unshared + value;
    block.lastKey = key;
    if (block.entries.length + block.restarts.length < blockBytes) return;
    full.rawBytes += block.entries.length;
    full.diskBytes += blockOnDisk(block.entries + block.restarts);
    this.block = { entries: '', restarts: '', lastKey: '', count: 0 };
  }

  /** Returns the size of all blocks. A partial block compresses worse, so the last one gets the ratio of the others. */
  diskBytes(): number {
    const { block, full } = this;
    return full.rawBytes === 0
      ? blockOnDisk(block.entries + block.restarts)
      : full.diskBytes * (1 + block.entries.length / full.rawBytes);
  }
}

/** Returns the size of a block. RocksDB leaves it uncompressed if that would save less than an eighth. */
function blockOnDisk(block: string): number {
  const length = compressedLength(block);
  return length < (block.length * 7) / 8 ? length : block.length;
}
