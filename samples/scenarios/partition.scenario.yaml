# A zone is cut off for 20 minutes. Does PD copy anything?
topology: topology.yaml
events:
  - { at: 0 s, fail: zone=z2, how: partition }
  - { at: 20 min, heal: zone=z2 }
expect:
  - { rto: "< 30 s" }
  - { repair.bytes: "= 0" }
