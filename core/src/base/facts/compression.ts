import type { Interval } from '../units/quantity';

/**
 * The size of data after TiKV's default compression, as a fraction of its original size. The middle value is from TiDB
 * Cloud's page "size-your-cluster". The range rests on two reports: application data shrank to a quarter
 * (tikv/pd#5417), and test data only to three quarters (pingcap/tidb#58800). Including data that is not yet compacted,
 * the range would be 0.22 to 0.7. The values below leave such data out.
 */
export const compressedShare: Interval = { low: 0.2, mid: 0.4, high: 0.63 };

/**
 * The fraction of Zstandard's saving that LZ4 and Snappy give up. Their output is assumed to be 1.4 times as large.
 * Source: pingcap/tiflash#3671.
 */
export const fastCodecLoss = 0.25;

/**
 * Returns the formula for data that Zstandard shrinks to `share` of its size. A weaker codec saves less space:
 * `codec_loss` is the fraction of Zstandard's saving that it gives up.
 */
export function compressionExpression(share: number): string {
  return share < 1 ? `${share} + ${Number((1 - share).toFixed(6))} * codec_loss` : `${share}`;
}
