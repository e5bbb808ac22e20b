import assert from 'node:assert/strict';
import { analyse } from '#core/check/analyse';

const cluster = (name: string, id: number, port = 20160 + id) => [
  {
    path: `${name}.yaml`,
    text: `global: { deploy_dir: /deploy${id}, data_dir: /data${id} }
monitored: { node_exporter_port: ${9100 + id}, blackbox_exporter_port: ${9200 + id} }
pd_servers: [{ host: 10.0.${id}.1 }]
tidb_servers: [{ host: 10.0.${id}.2 }]
tikv_servers: [{ host: 10.0.9.1, port: ${port}, status_port: ${port + 20} }]
`,
  },
  { path: `${name}.plan.yaml`, text: 'hardware: { tikv: { memory: 64 GiB } }\n' },
];

describe('block caches of clusters on one machine', () => {
  const rows = [
    ['a neighbour counts', cluster('b', 2), 2],
    ['two versions of a neighbour count once', [...cluster('b', 2), ...cluster('c', 2)], 2],
    ['another version does not count', cluster('b', 1), undefined],
    ['a file with the same ports does not count', cluster('b', 2, 20161), undefined],
  ] as const;
  for (const [title, others, count] of rows)
    it(title, () => {
      const findings = analyse([...cluster('a', 1), ...others], { language: 'en' }).byFile.get('a.yaml');
      assert.equal(
        findings?.find(({ code }) => code === 'resources/block-caches')?.message.args.count,
        count,
      );
    });
});
