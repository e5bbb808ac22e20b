# A machine is off for two hours of planned work. Does anyone notice?
topology: topology.yaml
events:
  - { at: 0 s, do: set, config: { schedule.max-store-down-time: 4h } }
  - { at: 1 min, do: evictLeader, store: 10.30.2.11:20160 }
  - { at: 10 min, fail: host=h4, how: power }
  - { at: 130 min, heal: host=h4 }
  - { at: 140 min, do: set, config: { schedule.max-store-down-time: 30m } }
expect:
  - { unavailable: "= 0", from: 0 s }
  - { repair.bytes: "= 0" }
