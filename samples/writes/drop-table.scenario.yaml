# We drop the largest table. Do its space and its Regions go away?
topology: topology.yaml
events:
  - { at: 0 s, do: drop, table: logs_2023 }
until: 12 h
expect:
  - { usedShare: "< 20 %", at: end }
  - { regions: "< 6000", at: end }
