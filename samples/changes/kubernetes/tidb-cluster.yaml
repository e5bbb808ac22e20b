apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: orders
  namespace: shop
spec:
  version: v8.5.0
  timezone: UTC
  pvReclaimPolicy: Retain
  enableDynamicConfiguration: true
  configUpdateStrategy: RollingUpdate
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
  pd:
    baseImage: pingcap/pd
    replicas: 3
    maxFailoverCount: 0
    requests:
      storage: 20Gi
    config: |
      [replication]
        location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]
        max-replicas = 3
  tikv:
    baseImage: pingcap/tikv
    replicas: 9
    maxFailoverCount: 0
    requests:
      cpu: "8"
      memory: 32Gi
      storage: 2Ti
    limits:
      cpu: "8"
      memory: 32Gi
      storage: 2Ti
    config: |
      [storage.block-cache]
        capacity = "14GiB"
  tidb:
    baseImage: pingcap/tidb
    replicas: 3
    maxFailoverCount: 0
    service:
      type: ClusterIP
    config: |
      [performance]
        tcp-keep-alive = true
  tiflash:
    baseImage: pingcap/tiflash
    replicas: 2
    maxFailoverCount: 0
    storageClaims:
      - resources:
          requests:
            storage: 500Gi
        storageClassName: fast-ssd
