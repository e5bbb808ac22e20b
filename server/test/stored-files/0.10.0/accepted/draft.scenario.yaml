topology: topology.yaml
events:
  - { at: 0 s, fail: zone=z1 }
expect:
  - { at: end }
