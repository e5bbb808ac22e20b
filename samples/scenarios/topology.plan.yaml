version: v8.5.0
workload:
  data: 4.6 TB
  growth: 30 %/year
  qps: 20000
observed:
  regions: 18000
  storeUsed: 700 GB
  tidbCpu: 40 %
  tikvCpu: 35 %
objectives:
  survive: zone
  rto: 2 min
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }
hosts:
  10.30.1.1: { labels: { zone: z1 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.30.2.1: { labels: { zone: z2 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.30.3.1: { labels: { zone: z3 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.30.1.2: { labels: { zone: z1 }, cpu: 16, memory: 32 GiB }
  10.30.2.2: { labels: { zone: z2 }, cpu: 16, memory: 32 GiB }
  10.30.3.2: { labels: { zone: z3 }, cpu: 16, memory: 32 GiB }
