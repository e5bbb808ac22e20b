apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.1
  pvReclaimPolicy: Retain
  configUpdateStrategy: RollingUpdate
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
    - topologyKey: kubernetes.io/hostname
  pd:
    baseImage: pingcap/pd
    replicas: 3
    requests: { cpu: "8", memory: 16Gi, storage: 20Gi }
    limits: { cpu: "8", memory: 16Gi }
    config: |
      [replication]
      location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
  tidb:
    baseImage: pingcap/tidb
    replicas: 3
    requests: { cpu: "16", memory: 48Gi }
    limits: { cpu: "16", memory: 48Gi }
    config: |
      disaggregated-tiflash = true
  tikv:
    baseImage: pingcap/tikv
    replicas: 6
    requests: { cpu: "16", memory: 64Gi, storage: 2Ti }
    limits: { cpu: "16", memory: 64Gi }
    config: {}
  tiflash:
    baseImage: pingcap/tiflash
    replicas: 2
    requests: { cpu: "32", memory: 128Gi }
    limits: { cpu: "32", memory: 128Gi }
    storageClaims:
      - resources: { requests: { storage: 1Ti } }
    config:
      config: |
        [flash]
        disaggregated_mode = "tiflash_write"
        [storage.s3]
        endpoint = "https://s3.eu-central-1.example.com"
        bucket = "analytics"
        root = "/shop"
---
# A TidbCluster has one kind of TiFlash, so the Compute Nodes are a second one that joins the first.
apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop-compute }
spec:
  version: v8.5.1
  pvReclaimPolicy: Retain
  configUpdateStrategy: RollingUpdate
  cluster: { name: shop }
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
    - topologyKey: kubernetes.io/hostname
  tiflash:
    baseImage: pingcap/tiflash
    replicas: 3
    requests: { cpu: "32", memory: 128Gi }
    limits: { cpu: "32", memory: 128Gi }
    storageClaims:
      - resources: { requests: { storage: 1Ti } }
    config:
      config: |
        [flash]
        disaggregated_mode = "tiflash_compute"
        [storage.s3]
        endpoint = "https://s3.eu-central-1.example.com"
        bucket = "analytics"
        root = "/shop"
        [storage.remote.cache]
        dir = "/data0/cache"
        capacity = 800000000000
