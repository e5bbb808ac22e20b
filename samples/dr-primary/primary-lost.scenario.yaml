# The primary site is lost while both are in sync. We give it up after 15 minutes. When do we serve again?
topology: topology.yaml
events:
  - { at: 0 s, fail: dc=east }
  - { at: 15 min, do: recover, store: dc=east }
expect:
  - { unavailable: "= 100 %", at: 14 min }
  - { unavailable: "= 0", from: 17 min }
  - { lost: "= 0" }
