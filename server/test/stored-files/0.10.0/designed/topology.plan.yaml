# What the cluster has to hold and to survive. Regionwise reads it together with the topology.
# Remove the next line once the cluster runs. Until then, the purchase request lists all machines.
# regionwise: deployed=no
# Instance prices: us-east-1, on demand, 2026-01-19, from aws/karpenter-provider-aws
# Volume prices: us-east-1, on demand, 2026-09-25, from AWS Price List (extract)
# Traffic prices: us-east-1, on demand, 2025-01-30, from Netflix-Skunkworks/service-capacity-modeling
workload:
  data: 500 GB
  growth: 30 %/year
  qps: 10k
objectives:
  survive: zone
  rebuild: zone
prices:
  list: aws
# The machines of the design. Sizes are checked against them.
hardware:
  tikv: { cpu: 16, memory: 64 GiB, disks: [{ size: 500 GB, iops: 4000, bandwidth: 400 MiB/s }] }
  tidb: { cpu: 16, memory: 64 GiB, disk: 150 GB }
  pd: { cpu: 8, memory: 16 GiB, disk: 200 GB }
  monitoring: { cpu: 8, memory: 16 GiB, disk: 500 GB }
# Where the machines without data are. The others have labels in the topology.
hosts:
  10.0.1.1: { labels: { zone: z1 } }
  10.0.1.2: { labels: { zone: z1 } }
  10.0.1.4: { labels: { zone: z1 } }
  10.0.2.1: { labels: { zone: z2 } }
  10.0.2.2: { labels: { zone: z2 } }
  10.0.3.1: { labels: { zone: z3 } }
  10.0.3.2: { labels: { zone: z3 } }
