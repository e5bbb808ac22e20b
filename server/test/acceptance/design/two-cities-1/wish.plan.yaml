workload: { data: 500 GB, qps: 5k }
objectives: { survive: region }
sites: [{ zone: bj1, region: beijing }, { zone: bj2, region: beijing }, { zone: sh1, region: shanghai }]
