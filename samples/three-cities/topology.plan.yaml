version: v8.5.0
workload:
  data: 800 GB
  qps: 6000
  zone: east
objectives:
  survive: region
hardware:
  default: { cpu: 16, memory: 64 GiB, disk: 2 TB }
network:
  links:
    - { between: [east, north], roundTrip: 10 ms }
    - { between: [east, west], roundTrip: 30 ms, bandwidth: 200 Mbit/s }
    - { between: [north, west], roundTrip: 36 ms }
hosts:
  10.7.1.1: { labels: { region: east }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.7.2.1: { labels: { region: north }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.7.3.1: { labels: { region: west }, cpu: 4, memory: 16 GiB, disk: 100 GB }
  10.7.1.2: { labels: { region: east }, cpu: 16, memory: 32 GiB }
  10.7.2.2: { labels: { region: north }, cpu: 16, memory: 32 GiB }
  10.7.3.2: { labels: { region: west }, cpu: 16, memory: 32 GiB }
  10.7.1.3: { labels: { region: east }, cpu: 8, memory: 16 GiB, disk: 500 GB }
