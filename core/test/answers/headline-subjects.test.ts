import { strict as assert } from 'node:assert';
import { survive } from '#core/index';
import { formatOutcome } from '#core/model/results/outcome';
import { size } from '../lazy-size/command';
import { threeZones } from '../three-zones';

describe('the subject of a headline', () => {
  // Each machine runs PD, TiDB and one of five replicas. Four of them are in bj.
  const sites = ['bja', 'bja', 'bjb', 'bjb', 'sha'];
  const hosts = sites.map((_, index) => `  - host: 10.0.1.${index + 1}`);
  for (const [label, place] of [
    ['zone', 'the city bj'],
    ['region', 'region bj'],
  ])
    it(`is ${place} under the label ${label}`, () => {
      const text = [
        `server_configs:\n  pd:\n    replication: { max-replicas: 5, location-labels: [${label}, dc] }`,
        ...['pd_servers:', ...hosts, 'tidb_servers:', ...hosts, 'tikv_servers:'],
        ...sites.map(
          (dc, index) =>
            `${hosts[index]}\n    config: { server.labels: { ${label}: ${dc.slice(0, 2)}, dc: ${dc} } }`,
        ),
      ].join('\n');
      const answer = survive([{ path: 'a.yaml', text }], { language: 'en' });
      assert.ok(answer.ok);
      const { headline, short } = answer.result.outcome;
      assert.deepEqual(
        [headline, short],
        [`Losing ${place} can stop the cluster`, 'Losing bj stops service'],
      );
    });

  const rows = [
    ['qps: 0', '1 TB', /^▲ The nodes are enough for 12 months, but Prometheus needs a disk of \d/],
    ['qps: 0', '10 GB', /^▲ The disk of 10.0.1.2:4000 is too small/],
    ['', '1 TB', /^\? The data fits, but the load of TiDB and TiKV is unknown/],
  ] as const;
  for (const [load, tidbDisk, expected] of rows)
    it(`is the database before a small disk of Prometheus: ${expected.source}`, () => {
      const hardware = `hardware: { tikv: { disk: 2 TB }, tidb: { disk: ${tidbDisk} }, monitoring: { disk: 5 GB } }`;
      const files = threeZones(`workload: { data: 500 GB, growth: 0, ${load} }\n${hardware}`).map(
        ({ path, text }) => ({
          path,
          text: text.replace('pd_servers:', 'monitoring_servers:\n  - host: 10.0.1.9\n$&'),
        }),
      );
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      assert.match(formatOutcome(answer.result.outcome), expected);
    });
});
