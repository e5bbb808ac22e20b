# regionwise: version=v7.5.6
global:
  user: tidb
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.40.1.1
  - host: 10.40.2.1
  - host: 10.40.3.1
tidb_servers:
  - host: 10.40.1.2
  - host: 10.40.2.2
  - host: 10.40.3.2
tikv_servers:
  - host: 10.40.1.11
    config:
      server.labels: { zone: z1, host: h11 }
  - host: 10.40.1.12
    config:
      server.labels: { zone: z1, host: h12 }
  - host: 10.40.1.13
    config:
      server.labels: { zone: z1, host: h13 }
  - host: 10.40.2.11
    config:
      server.labels: { zone: z2, host: h21 }
  - host: 10.40.2.12
    config:
      server.labels: { zone: z2, host: h22 }
  - host: 10.40.2.13
    config:
      server.labels: { zone: z2, host: h23 }
  - host: 10.40.3.11
    config:
      server.labels: { zone: z3, host: h31 }
  - host: 10.40.3.12
    config:
      server.labels: { zone: z3, host: h32 }
  - host: 10.40.3.13
    config:
      server.labels: { zone: z3, host: h33 }
tiflash_servers:
  - host: 10.40.1.21
    learner_config:
      server.labels: { zone: z1, host: f1 }
  - host: 10.40.2.21
    learner_config:
      server.labels: { zone: z2, host: f2 }
