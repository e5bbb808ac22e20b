apiVersion: apps.kubeblocks.io/v1
kind: Cluster
metadata:
  name: t
spec:
  clusterDef: tidb
  componentSpecs:
    - name: tidb-pd
      replicas: 3
    - name: tikv
      replicas: 3
