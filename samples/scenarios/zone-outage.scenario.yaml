# A zone has no power for two hours. Do we keep serving?
topology: topology.yaml
events:
  - { at: 0 s, fail: zone=z3, how: power }
  - { at: 2 h, heal: zone=z3 }
expect:
  - { unavailable: "= 0", from: 1 min }
  - { repair.bytes: "= 0" }
  - { degraded: "= 0", at: end }
