import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { survive } from '#core/index';
import { zoned } from '../cluster-of';
import { groups } from '../examples/groups';

const findingsOf = (files: Readonly<Record<string, string>>) =>
  check(
    Object.entries(files).map(([path, text]) => ({ path, text })),
    { language: 'en' },
  ).files.flatMap(({ findings }) => findings.filter(({ code }) => code === 'config/placeholder'));

/** Two stores on one machine, and a TiDB on `tidbHost`. */
const topology = (key: string, tidbHost: string) => `server_configs:
  tikv:
    ${key}: <see the formula>
pd_servers: [{ host: 10.0.1.1 }]
tidb_servers: [{ host: ${tidbHost} }]
tikv_servers:
  - { host: 10.0.3.1 }
  - { host: 10.0.3.1, port: 20161, status_port: 20181 }
`;

const plan = 'hardware:\n  tikv: { cpu: 40, memory: 80 GiB }\n';

describe('a value that is still to be filled in', () => {
  const rows = [
    // 45 % of 80 GiB and 80 % of 40 cores, each for two stores.
    ['storage.block-cache.capacity', plan, '10.0.2.1', /Set it to 18GiB\./],
    ['readpool.unified.max-thread-count', plan, '10.0.2.1', /Set it to 16\./],
    ['storage.block-cache.capacity', plan, '10.0.3.1', /45 % of the memory/],
    ['storage.block-cache.capacity', '', '10.0.2.1', /45 % of the memory/],
    ['raftstore.capacity', plan, '10.0.2.1', /size of the disk/],
    ['log.level', plan, '10.0.2.1', /Fill it in/],
  ] as const;
  for (const [key, planText, tidbHost, advice] of rows)
    it(`gets the advice ${advice.source} for ${key}, with TiDB on ${tidbHost}`, () => {
      const found = findingsOf({
        'topology.yaml': topology(key, tidbHost),
        ...(planText && { 'topology.plan.yaml': planText }),
      });
      assert.equal(found.length, 1);
      assert.match(found[0]?.message ?? '', advice);
    });

  it('takes the ✓ from a cluster whose TiKV cannot start', () => {
    const text = zoned(3, 1).replace('  pd:', '  tikv:\n    raftstore.capacity: <see the formula>\n$&');
    const answer = survive([{ path: 'topology.yaml', text }]);
    assert.equal(answer.ok && answer.result.outcome.decidedBy, 'files');
  });

  const inManifest = [
    ['storage: 1Ti', 'storage: 1Ti\n          storageClassName: <your class>'],
    ['[replication]', '[log]\n        level = "<your level>"\n        [replication]'],
  ] as const;
  for (const [old, text] of inManifest)
    it(`is found in a manifest, beside ${old}`, () => {
      assert.equal(findingsOf({ 'cluster.yaml': groups({}).replace(old, text) }).length, 1);
    });
});
