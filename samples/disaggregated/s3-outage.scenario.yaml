# S3 is away for two hours. Do the transactions go on?
topology: topology.yaml
events:
  - { at: 0 s, fail: s3 }
  - { at: 2 h, heal: s3 }
expect:
  - { unavailable: "= 0" }
  - { lost: "= 0" }
