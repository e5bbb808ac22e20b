# The data grows as the plan file says. Do the disks last half a year?
topology: topology.yaml
writes: plan
until: 1 year
expect:
  - { writes.lowSpaceMs: "> 6 months" }
