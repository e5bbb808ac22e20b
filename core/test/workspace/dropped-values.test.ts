import { strict as assert } from 'node:assert';
import { check } from '#core/index';

const topology = `# regionwise: version=v8.5.2
global: { data_dir: /data }
server_configs: { tikv: { storage.block-cache.capacity: 1GiB }, pd: { replication.location-labels: [host] } }
pd_servers: [{ host: 10.0.0.1 }]
tidb_servers: [{ host: 10.0.0.1 }]
tikv_servers: [{ host: 10.0.0.2 }]
`;

describe('a section that TiUP drops from a scale-out file', () => {
  for (const [section, ...keys] of [
    ['global: { data_dir: /nvme, user: dba }', 'global.data_dir', 'global.user'],
    ['global: { data_dir: /data/, user: tidb, ssh_port: 22, enable_tls: false, arch: amd64 }'],
    ['global: { resource_control: { memory_limit: 8G } }', 'global.resource_control.memory_limit'],
    ['monitored: { node_exporter_port: 9200 }', 'monitored.node_exporter_port'],
    ['monitored: { node_exporter_port: 9100 }'],
    ['server_configs: { tikv: { log.level: warn } }', 'server_configs.tikv.log.level'],
    ['server_configs: { tikv: { log.level: info, storage: { block-cache: { capacity: 1024MiB } } }, tidb: }'],
    ['server_configs: { pd: { replication.location-labels: [host] } }'],
    [
      'server_configs: { pd: { replication.location-labels: [zone] } }',
      'server_configs.pd.replication.location-labels',
    ],
  ])
    it(`has ${keys.length} warnings for ${section}`, () => {
      const answer = check([
        { path: 'topology.yaml', text: topology },
        { path: 'scale-out.yaml', text: `${section}\ntikv_servers: [{ host: 10.0.0.3 }]\n` },
      ]);
      assert.ok(answer.ok);
      const warnings = answer.result.files
        .flatMap(({ findings }) => findings)
        .filter(({ code, severity }) => code === 'tiup/ignored-in-scale-out' && severity === 'warning');
      assert.deepEqual(
        warnings.map(({ message }) => /drops (\S+)/.exec(message)?.[1]),
        keys,
      );
    });
});
