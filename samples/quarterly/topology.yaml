# regionwise: version=v8.5.2
global:
  user: tidb
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
  - host: 10.0.3.1
tidb_servers:
  - host: 10.0.1.6
  - host: 10.0.2.6
  - host: 10.0.3.6
tikv_servers:
  - host: 10.0.1.11
    config:
      server.labels: { zone: z1, host: h11 }
  - host: 10.0.1.12
    config:
      server.labels: { zone: z1, host: h12 }
  - host: 10.0.2.11
    config:
      server.labels: { zone: z2, host: h21 }
  - host: 10.0.2.12
    config:
      server.labels: { zone: z2, host: h22 }
  - host: 10.0.3.11
    config:
      server.labels: { zone: z3, host: h31 }
  - host: 10.0.3.12
    config:
      server.labels: { zone: z3, host: h32 }
monitoring_servers:
  - host: 10.0.1.99
grafana_servers:
  - host: 10.0.1.99
