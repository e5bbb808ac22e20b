# The link between east and west is cut for 10 minutes. Does anything fail over, and who is still served?
topology: topology.yaml
events:
  - { at: 0 s, fail: "link=east:west" }
  - { at: 10 min, heal: "link=east:west" }
expect:
  - { unavailable: "= 0" }
  - { lost: "= 0" }
  - { repair.bytes: "= 0" }
