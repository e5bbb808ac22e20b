# Rows arrive with rising keys. Can six stores take them?
topology: topology.yaml
events:
  - { at: 0 s, do: write, table: orders_increment, rate: 80 MB/s, for: 1 h }
until: 1 h
expect:
  - { accepted: "< 90 %" }
  - { hottest: "> 90 %", at: 30 min }
