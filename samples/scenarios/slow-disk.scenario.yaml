# A disk becomes a thousand times slower. Does PD take its leaders away?
topology: topology.yaml
events:
  - { at: 0 s, fail: host=h7, how: { slowDisk: { factor: 1000 } } }
expect:
  - { unavailable: "= 0", from: 0 s }
  - { degraded: "= 0" }
