pd_servers: [{host: 10.0.1.1},{host: 10.0.1.2},{host: 10.0.1.3}]
tidb_servers: [{host: 10.0.1.1},{host: 10.0.1.2},{host: 10.0.1.3}]
tikv_servers: [{host: 10.0.1.1},{host: 10.0.1.2},{host: 10.0.1.3}]
