# regionwise: version=v8.5.0
global:
  user: tidb
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
server_configs:
  pd:
    replication.location-labels: [dc, host]
    replication-mode.replication-mode: dr-auto-sync
    replication-mode.dr-auto-sync.label-key: dc
    replication-mode.dr-auto-sync.primary: east
    replication-mode.dr-auto-sync.dr: west
    replication-mode.dr-auto-sync.primary-replicas: 2
    replication-mode.dr-auto-sync.dr-replicas: 1
pd_servers:
  - host: 10.40.1.1
  - host: 10.40.2.1
  # At a third site, so that PD keeps its majority without either of the others.
  - host: 10.40.3.1
tidb_servers:
  - host: 10.40.1.2
  - host: 10.40.2.2
tikv_servers:
  - host: 10.40.1.11
    config:
      server.labels: { dc: east, host: east1 }
  - host: 10.40.1.12
    config:
      server.labels: { dc: east, host: east2 }
  - host: 10.40.1.13
    config:
      server.labels: { dc: east, host: east3 }
  - host: 10.40.2.11
    config:
      server.labels: { dc: west, host: west1 }
  - host: 10.40.2.12
    config:
      server.labels: { dc: west, host: west2 }
  - host: 10.40.2.13
    config:
      server.labels: { dc: west, host: west3 }
monitoring_servers:
  - host: 10.40.3.2
grafana_servers:
  - host: 10.40.3.2
alertmanager_servers:
  - host: 10.40.3.2
