# An overlay without a plan file of its own has this one.
sites: [eu-west-1a, eu-west-1b, eu-west-1c]
workload:
  sizeOnDisk: 300 GiB
  qps: 500
