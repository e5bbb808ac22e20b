# We raise the store limit and remove a store. How long does it take?
topology: topology.yaml
events:
  - { at: 0 s, do: set, config: { store-limit: 30 } }
  - { at: 1 min, do: scaleIn, store: 10.30.3.13:20160 }
expect:
  - { store: 10.30.3.13:20160, usedShare: "= 0", at: 2 h }
  - { degraded: "= 0" }
