# The same rows arrive with random keys. Can six stores take them?
topology: topology.yaml
events:
  - { at: 0 s, do: write, table: orders_random, rate: 80 MB/s, for: 1 h }
until: 1 h
expect:
  - { accepted: "> 99 %" }
  - { hottest: "< 30 %", at: 30 min }
