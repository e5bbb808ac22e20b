# One DR store is off for repairs when the primary site is lost. Which writes may be lost?
topology: topology.yaml
events:
  - { at: 0 s, fail: host=west1, how: power }
  - { at: 10 min, fail: dc=east }
  - { at: 20 min, heal: host=west1 }
  - { at: 25 min, do: recover, store: dc=east }
expect:
  - { unavailable: "= 0", from: 27 min }
  - { lost: "= 0" }
