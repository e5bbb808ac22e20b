# A machine dies. When are all replicas back?
topology: topology.yaml
events:
  - { at: 0 s, fail: host=h1 }
expect:
  - { rto: "< 30 s", percentile: 99 }
  - { repair.endsMs: "< 5 h" }
  - { usedShare: "< 60 %", at: end }
