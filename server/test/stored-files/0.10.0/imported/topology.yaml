# Imported by Regionwise, to ask about the cluster. It lacks most settings, and some ports may be guessed: do not deploy it.
# The import could not see these. Each is unknown until this file or a dump in the folder state gives it.
# regionwise: unknown=tidb
# regionwise: seen-states=pd,tikv
global:
  user: tidb
server_configs:
  pd:
    replication.max-replicas: 3
    replication.location-labels: [zone]
pd_servers:
  - host: 10.0.1.9
    name: pd-1
  - host: 10.0.2.9
    name: pd-2
  - host: 10.0.3.9
    name: pd-3
tidb_servers: []
tikv_servers:
  - host: 10.0.1.1
    config: { server.labels: { zone: z1 } }
  - host: 10.0.2.1
    config: { server.labels: { zone: z2 } }
  - host: 10.0.3.1
    config: { server.labels: { zone: z3 } }
