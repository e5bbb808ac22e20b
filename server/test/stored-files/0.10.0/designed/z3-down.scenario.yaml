# Failure of zone z3
topology: topology.yaml
events:
  - { at: 0 s, fail: zone=z3 }
# The limits are the outcome on the day when this file was saved.
expect:
  - { lost: "= 0" }
  - { unavailable: "= 0", at: end }
  - { downtime: "<= 37 s" }
