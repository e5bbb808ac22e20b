version: v8.5.0
workload:
  data: 500 GB
  qps: 4000
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }
hosts:
  10.40.1.1: { labels: { dc: east } }
  10.40.1.2: { labels: { dc: east } }
  10.40.2.1: { labels: { dc: west } }
  10.40.2.2: { labels: { dc: west } }
  10.40.3.1: { labels: { dc: north } }
  10.40.3.2: { labels: { dc: north } }
