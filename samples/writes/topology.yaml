# regionwise: version=v8.5.0
global:
  user: tidb
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.50.1.1
  - host: 10.50.2.1
  - host: 10.50.3.1
tidb_servers:
  - host: 10.50.1.2
  - host: 10.50.2.2
  - host: 10.50.3.2
tikv_servers:
  - host: 10.50.1.11
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.50.1.12
    config:
      server.labels: { zone: z1, host: h2 }
  - host: 10.50.2.11
    config:
      server.labels: { zone: z2, host: h3 }
  - host: 10.50.2.12
    config:
      server.labels: { zone: z2, host: h4 }
  - host: 10.50.3.11
    config:
      server.labels: { zone: z3, host: h5 }
  - host: 10.50.3.12
    config:
      server.labels: { zone: z3, host: h6 }
monitoring_servers:
  - host: 10.50.1.9
grafana_servers:
  - host: 10.50.1.9
