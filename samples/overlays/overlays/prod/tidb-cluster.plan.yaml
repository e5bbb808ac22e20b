# This file is named like the base's manifest, and replaces the base's plan file.
sites: [eu-west-1a, eu-west-1b, eu-west-1c]
workload:
  sizeOnDisk: 9 TiB
  qps: 4000
