# regionwise: version=v8.5.0
global:
  user: tidb
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
server_configs:
  pd:
    replication.location-labels: [region, host]
pd_servers:
  - host: 10.7.1.1
  - host: 10.7.2.1
  - host: 10.7.3.1
tidb_servers:
  - host: 10.7.1.2
  - host: 10.7.2.2
  - host: 10.7.3.2
tikv_servers:
  - host: 10.7.1.11
    config:
      server.labels: { region: east, host: east1 }
  - host: 10.7.1.12
    config:
      server.labels: { region: east, host: east2 }
  - host: 10.7.2.11
    config:
      server.labels: { region: north, host: north1 }
  - host: 10.7.2.12
    config:
      server.labels: { region: north, host: north2 }
  - host: 10.7.3.11
    config:
      server.labels: { region: west, host: west1 }
  - host: 10.7.3.12
    config:
      server.labels: { region: west, host: west2 }
monitoring_servers:
  - host: 10.7.1.3
grafana_servers:
  - host: 10.7.1.3
alertmanager_servers:
  - host: 10.7.1.3
