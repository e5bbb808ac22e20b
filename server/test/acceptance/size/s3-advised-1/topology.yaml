# regionwise: version=v8.5.0
global:
  user: tidb
  ssh_port: 22
  deploy_dir: /tidb-deploy
  data_dir: /tidb-data
  arch: amd64
server_configs:
  tidb:
    disaggregated-tiflash: true
  tiflash:
    storage.s3.endpoint: http://s3.eu-central-1.example.com
    storage.s3.bucket: analytics
    storage.s3.root: /shop
    # The keys stand in the file, where everybody who reads it can use them.
    storage.s3.access_key_id: EXAMPLE-ONLY-ID
    storage.s3.secret_access_key: EXAMPLE-ONLY-SECRET
  pd:
    replication.location-labels: [host]
pd_servers:
  - host: 10.7.0.1
  - host: 10.7.0.2
  - host: 10.7.0.3
tidb_servers:
  - host: 10.7.0.11
  - host: 10.7.0.12
tikv_servers:
  - host: 10.7.0.21
    config:
      server.labels: { host: h1 }
  - host: 10.7.0.22
    config:
      server.labels: { host: h2 }
  - host: 10.7.0.23
    config:
      server.labels: { host: h3 }
  - host: 10.7.0.24
    config:
      server.labels: { host: h4 }
tiflash_servers:
  - host: 10.7.0.31
    config:
      flash.disaggregated_mode: tiflash_write
      storage.main.dir: [/data1/tiflash]
  - host: 10.7.0.32
    config:
      flash.disaggregated_mode: tiflash_write
      storage.main.dir: [/data1/tiflash]
  - host: 10.7.0.41
    config:
      flash.disaggregated_mode: tiflash_compute
      storage.main.dir: [/data1/tiflash]
      storage.remote.cache.dir: /data1/tiflash/cache
      storage.remote.cache.capacity: 800000000000
