// Written by `npm run calibrate` from the benchmark reports in TiDB's documentation. Do not edit.
// tools/calibrate/model.ts and calibration.ts give the meanings and units.
export const calibration = {
  "coefficients": {
    "tidbPoint": 146,
    "tidbRange": 732,
    "tidbKey": 224,
    "tidbCommit": 206,
    "tikvPoint": 81,
    "tikvRange": 451,
    "tikvKey": 414,
    "tikvCommit": 245,
    "idleCores": 0.666,
    "mixing": 1.32,
    "batching": 0.0812,
    "beforeV5": 1.37,
    "beforeV6": 1.47,
    "pointTime": 0.5,
    "rangeTime": 0.898,
    "keyTime": 0.0688,
    "commitTime": 2.61,
    "readQueueing": 0.464,
    "writeQueueing": 1.78,
    "tail": 0.784
  },
  "cpuError": {
    "low": 0.813,
    "mid": 1.16,
    "high": 1.45
  },
  "pointError": {
    "low": 0.647,
    "mid": 1,
    "high": 1
  },
  "latencyError": {
    "low": 0.753,
    "mid": 1,
    "high": 1.33
  },
  "loadError": {
    "low": 0.917,
    "mid": 1,
    "high": 1.09
  },
  "reports": [
    "benchmark-sysbench-v4-vs-v3.md",
    "benchmark-sysbench-v5.2.0-vs-v5.1.1.md",
    "benchmark-sysbench-v5.3.0-vs-v5.2.2.md",
    "benchmark-sysbench-v6.0.0-vs-v5.4.0.md",
    "benchmark-sysbench-v6.1.0-vs-v6.0.0.md",
    "v5.3-performance-benchmarking-with-tpcc.md",
    "v5.4-performance-benchmarking-with-tpcc.md",
    "v6.0-performance-benchmarking-with-tpcc.md",
    "v6.1-performance-benchmarking-with-tpcc.md",
    "v6.2-performance-benchmarking-with-tpcc.md",
    "v7.5-performance-benchmarking-with-sysbench.md",
    "v8.1-performance-benchmarking-with-sysbench.md",
    "v8.5-performance-benchmarking-with-sysbench.md",
    "v6.5-performance-benchmarking-with-tpcc.md",
    "v8.5-performance-benchmarking-with-tpcc.md",
    "tidb-cloud-performance-reference.md",
    "tiproxy-performance-test.md"
  ]
} as const;
