version: v8.5.0
workload:
  data: 2.4 TB
  growth: 30 %/year
  qps: 8000
objectives:
  survive: zone
  rto: 1 min
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }
hosts:
  10.1.1.1: { labels: { zone: z1 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.1.2.1: { labels: { zone: z2 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.1.3.1: { labels: { zone: z3 }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.1.1.2: { labels: { zone: z1 }, cpu: 16, memory: 32 GiB }
  10.1.2.2: { labels: { zone: z2 }, cpu: 16, memory: 32 GiB }
  10.1.3.2: { labels: { zone: z3 }, cpu: 16, memory: 32 GiB }
