# We add a store to each zone. When do they carry their share?
topology: topology.yaml
events:
  - { at: 0 s, do: scaleOut, topology: scale-out.yaml }
expect:
  - { usedShare: "< 28 %", at: 6 h }
