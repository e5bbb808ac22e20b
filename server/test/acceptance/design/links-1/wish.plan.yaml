workload: { data: 500 GB, qps: 5k }
objectives: { survive: region }
sites: [{ zone: bj1, region: beijing }, { zone: sh1, region: shanghai }, { zone: tj1, region: tianjin }, {zone: gz1, region: guangzhou}]
network:
  links:
    - between: [beijing, tianjin]
      roundTrip: 4 ms
    - { between: [beijing, guangzhou], roundTrip: 40 ms }
