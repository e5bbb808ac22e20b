pd_servers:
  - host: 10.61.3.11
  - host: 10.61.3.12
  - host: 10.61.3.13

tidb_servers:
  - host: 10.61.3.21
  - host: 10.61.3.22

tikv_servers:
  - host: 10.61.3.31
  - host: 10.61.3.32
  - host: 10.61.3.33
