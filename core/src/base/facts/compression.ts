import type { Interval } from '../units/quantity';

/**
 * The size of data after TiKV's default compression, as a share of its size before. The middle is from TiDB Cloud's
 * size-your-cluster. Data of applications shrank to a quarter (tikv/pd#5417), and test data only to three quarters
 * (pingcap/tidb#58800). With what compaction leaves behind, the range is 0.22 to 0.7.
 */
export const compressedShare: Interval = { low: 0.2, mid: 0.4, high: 0.63 };
