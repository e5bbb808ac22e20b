version: v8.5.0
workload:
  growth: 15 GB/day
  qps: 10000
  tables:
    # These two differ only in their keys.
    - { name: orders_increment, rows: 500000000, row: 1000 B, primary: auto_increment }
    - { name: orders_random, rows: 500000000, row: 1000 B, primary: auto_random }
    - { name: imported, rows: 10000, row: 1000 B, primary: auto_random }
    - { name: logs_2023, rows: 1200000000, row: 1000 B, primary: auto_random }
hardware:
  pd: { cpu: 8, memory: 16 GiB, disk: 200 GB }
  tidb: { cpu: 32, memory: 64 GiB }
  tikv: { cpu: 32, memory: 128 GiB, disks: [{ path: /tidb-data, size: 2 TB, bandwidth: 2 GB/s }] }
hosts:
  10.50.1.1: { labels: { zone: z1 } }
  10.50.2.1: { labels: { zone: z2 } }
  10.50.3.1: { labels: { zone: z3 } }
  10.50.1.2: { labels: { zone: z1 } }
  10.50.2.2: { labels: { zone: z2 } }
  10.50.3.2: { labels: { zone: z3 } }
