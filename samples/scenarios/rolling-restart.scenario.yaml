# We restart all TiKV. Is a Region ever without a leader?
topology: topology.yaml
events:
  - { at: 0 s, do: restart }
expect:
  - { unavailable: "= 0", from: 0 s }
