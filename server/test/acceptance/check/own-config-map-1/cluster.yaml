apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: basic
spec:
  version: v8.5.0
  topologySpreadConstraints:
    - topologyKey: kubernetes.io/hostname
  pd:
    replicas: 3
    requests: { storage: 20Gi }
  tikv:
    replicas: 3
    requests: { storage: 100Gi }
    limits: { memory: 32Gi }
  tidb:
    replicas: 3
