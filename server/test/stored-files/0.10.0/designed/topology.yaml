# TiDB on 10 machines in 3 zones. It keeps serving when any one zone fails.
# The addresses are examples. Rename Symbol (F2) on one changes it here and in the plan file.
# To deploy it, run these commands and answer y:
#   tiup cluster check topology.yaml --user root
#   tiup cluster deploy NAME v8.5.8 topology.yaml --user root
# regionwise: version=v8.5.8

global:
  user: tidb
  ssh_port: 22
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data

server_configs:
  pd:
    # The replicas of each Region. A majority of them must survive a failure.
    replication.max-replicas: 3
    # PD puts the replicas in different zones, and within a zone on different machines.
    replication.location-labels: [zone, host]
    # PD never puts two replicas in one failure domain of this level, even while others are down.
    replication.isolation-level: zone

# A majority of the PD must survive a failure.
pd_servers:
  - host: 10.0.1.1
  - host: 10.0.2.1
  - host: 10.0.3.1

# SQL. Put a load balancer in front of them.
tidb_servers:
  - host: 10.0.1.2
    config:
      labels: { zone: z1 }
  - host: 10.0.2.2
    config:
      labels: { zone: z2 }
  - host: 10.0.3.2
    config:
      labels: { zone: z3 }

# The data. All zones have the same number of stores, since each holds a replica of every Region.
tikv_servers:
  - host: 10.0.1.3
    config:
      server.labels: { zone: z1, host: h1 }
  - host: 10.0.2.3
    config:
      server.labels: { zone: z2, host: h2 }
  - host: 10.0.3.3
    config:
      server.labels: { zone: z3, host: h3 }

monitoring_servers:
  - host: 10.0.1.4
grafana_servers:
  - host: 10.0.1.4
alertmanager_servers:
  - host: 10.0.1.4
