# A second machine dies five hours after the first. Was the repair in time?
topology: topology.yaml
events:
  - { at: 0 s, fail: host=h1 }
  - { at: 5 h, fail: host=h5 }
expect:
  - { degraded: "= 0", at: 270 min }
  - { unavailable: "= 0", at: end }
  - { lost: "= 0" }
