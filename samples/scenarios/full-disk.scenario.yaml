# Logs fill a disk. Do writes go on?
topology: topology.yaml
events:
  - { at: 0 s, fail: host=h2, how: fullDisk }
  - { at: 30 min, heal: host=h2 }
expect:
  - { unavailable: "= 0", from: 0 s }
