# regionwise: version=v8.5.0
global:
  user: tidb
  ssh_port: 22
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
  arch: amd64
server_configs:
  pd:
    replication.location-labels: [zone, host]
    replication.enable-placement-rules: true
pd_servers:
  - host: 10.5.1.1
  - host: 10.5.2.1
  - host: 10.5.3.1
tidb_servers:
  - host: 10.5.1.2
  - host: 10.5.2.2
  - host: 10.5.3.2
tikv_servers:
  - host: 10.5.1.11
    port: 20160
    status_port: 20180
    data_dir: /data1/tikv-20160
    deploy_dir: /tidb-deploy/tikv-20160
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.5.1.11
    port: 20161
    status_port: 20181
    data_dir: /data2/tikv-20161
    deploy_dir: /tidb-deploy/tikv-20161
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.5.1.12
    port: 20160
    status_port: 20180
    data_dir: /data1/tikv-20160
    deploy_dir: /tidb-deploy/tikv-20160
    config:
      server.labels: { zone: z1, host: h2 }
  - host: 10.5.1.12
    port: 20161
    status_port: 20181
    data_dir: /data2/tikv-20161
    deploy_dir: /tidb-deploy/tikv-20161
    config:
      server.labels: { zone: z1, host: h2 }
  - host: 10.5.2.11
    config:
      server.labels: { zone: z2, host: h1 }
  - host: 10.5.2.12
    config:
      server.labels: { zone: z2, host: h2 }
  - host: 10.5.3.11
    config:
      server.labels: { zone: z3, host: h1 }
  - host: 10.5.3.12
    config:
      server.labels: { zone: z3, host: h2s }
tiflash_servers:
  - host: 10.5.1.21
    learner_config:
      server.labels: { zone: z1, host: f1 }
  - host: 10.5.1.22
    learner_config:
      server.labels: { zone: z1, host: f2 }
  - host: 10.5.2.21
    learner_config:
      server.labels: { zone: z2, host: f1 }
  - host: 10.5.2.22
    learner_config:
      server.labels: { zone: z2, host: f2 }
  - host: 10.5.3.21
    learner_config:
      server.labels: { zone: z3, host: f1 }
  - host: 10.5.3.22
    learner_config:
      server.labels: { zone: z3, host: f2 }
