apiVersion: v1
kind: ConfigMap
metadata:
  name: basic-pd
data:
  config-file: |
    [log]
    level = "info"
  startup-script: exec /pd-server
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: basic-tikv
data:
  config-file: |
    [log]
    level = "info"
  startup-script: exec /tikv-server
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: basic-tidb
data:
  config-file: |
    [log]
    level = "info"
  startup-script: exec /tidb-server
