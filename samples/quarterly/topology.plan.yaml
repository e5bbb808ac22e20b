asOf: 2026-10-01
workload:
  sizeOnDisk: 5.9 TB # CSV, 2026-10-01: the last total of the used space
  growthOnDisk: { low: 4 GB/day, mid: 5 GB/day, high: 7 GB/day } # CSV, 2026-10-01: 5 GB/day since 2026-07-01
  qps: 6000
objectives:
  leadTime: 6 weeks # from an order until the nodes serve
hardware:
  tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB }
  tidb: { cpu: 16, memory: 48 GiB }
  pd: { cpu: 8, memory: 16 GiB }
prices: { list: aws }
hosts:
  10.0.1.1: { labels: { zone: z1 } }
  10.0.2.1: { labels: { zone: z2 } }
  10.0.3.1: { labels: { zone: z3 } }
  10.0.1.6: { labels: { zone: z1 } }
  10.0.2.6: { labels: { zone: z2 } }
  10.0.3.6: { labels: { zone: z3 } }
