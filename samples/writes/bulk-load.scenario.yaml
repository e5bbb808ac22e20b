# We split an empty table, then load it for four hours. Is every row taken?
topology: topology.yaml
events:
  - { at: 0 s, do: split, table: imported, regions: 96 }
  - { at: 20 min, do: write, table: imported, rate: 40 MB/s, for: 4 h }
until: 5 h
expect:
  - { accepted: "> 99 %" }
  - { hottest: "< 30 %", at: 25 min }
