# The DR site has no power for 20 minutes. How long do writes wait, and when are both sites in sync again?
topology: topology.yaml
events:
  - { at: 0 s, fail: dc=west, how: power }
  - { at: 20 min, heal: dc=west }
expect:
  - { unavailable: "= 0" }
  - { downtime: "< 2 min" }
  - { repair.bytes: "= 0" }
