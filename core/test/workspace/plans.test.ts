import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';

const topology = `server_configs:
  pd:
    replication.location-labels: [zone, host]
pd_servers:
  - host: 10.0.9.1
  - host: 10.0.9.2
  - host: 10.0.9.3
tidb_servers:
  - host: 10.0.9.1
tikv_servers:
${[1, 2, 3].map((zone) => `  - host: 10.0.0.${zone}\n    config:\n      server.labels: { zone: z${zone}, host: h${zone} }\n`).join('')}`;

const files = (plan: string) => [
  { path: 'a/topology.yaml', text: topology },
  { path: 'a/topology.plan.yaml', text: plan },
];

const placed = `hosts:
  10.0.9.1: { labels: { zone: z1 } }
  10.0.9.2: { labels: { zone: z1 } }
  10.0.9.3: { labels: { zone: z3 } }
`;

describe('a plan beside its topology', () => {
  it('places PD and TiDB, so that the loss of a zone can be judged', () => {
    const service = (plan: string) => {
      const answer = survive(files(plan), { language: 'en' });
      assert.ok(answer.ok);
      const zone = answer.result.levels.find(({ level }) => level === 'zone');
      const single = zone?.failures.filter(({ domains }) => domains.length === 1) ?? [];
      return single.map((failure) => `${failure.domains} ${failure.service.pd}`).sort();
    };
    assert.deepEqual(service('workload: { data: 1 TB }\n'), ['zone=z1 unknown']);
    assert.deepEqual(service(placed), ['zone=z1 lost', 'zone=z2 quorum', 'zone=z3 quorum']);
  });

  it('gives stores no labels, because PD reads labels only from the stores', () => {
    const plan = 'hosts: { 10.0.0.1: { labels: { zone: z9 } } }\n';
    const answer = simulate(files(plan), { fail: 'zone=z9', seed: 1, language: 'en' });
    assert.equal(answer.ok, false);
  });

  it('passes the data and the disks to the simulation', () => {
    const plan = 'observed: { storeUsed: 1 TB }\nhardware: { default: { disk: 2 TB } }\n';
    const answer = simulate(files(plan), { fail: 'host=h1', seed: 1, language: 'en' });
    assert.ok(answer.ok);
    assert.deepEqual(
      answer.result.stores.map(({ capacityBytes, before }) => [
        capacityBytes,
        Math.round(before.usedBytes / 1e9),
      ]),
      [
        [2e12, 1000],
        [2e12, 1000],
        [2e12, 1000],
      ],
    );
  });

  it('suggests the most similar host for a host that does not exist', () => {
    const [, plan] = check(files('hosts:\n  10.0.9.11: { cpu: 4 }\n'), { language: 'en' }).files;
    const [finding] = plan?.findings ?? [];
    assert.equal(finding?.code, 'plan/unknown-host');
    assert.match(finding?.message ?? '', /10\.0\.9\.11; did you mean 10\.0\.9\.1\?/);
    assert.equal(finding?.range.start.line, 1);
  });
});
