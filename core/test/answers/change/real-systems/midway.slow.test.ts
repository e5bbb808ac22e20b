import { strict as assert } from 'node:assert';
import { zoned } from '../../../cluster-of';
import { adding, beside } from '../table';
import { bundle, type Files, rule } from '../written';
import { answered, manifest } from './answered';

const planWith = (observed: string) => ({
  'topology.plan.yaml': `workload: { data: 1 TB }\nhardware: { default: { disk: 2 TB } }\nobserved: { ${observed} }\n`,
});
/** The simulation moves each Region, so few keep it cheap. Learners are advised only for a move that takes long. */
const [plan, slowPlan] = [planWith('regions: 90'), planWith('')];
const text = (replicas: number, zones = 3) =>
  `# regionwise: version=v8.5.1\n${zoned(zones, 3, { 'replication.max-replicas': replicas })}`;
const files = (topology: string, more = {}) => beside({ ...plan, ...more }, topology);
const slowly = (replicas: number) => files(text(replicas), slowPlan);
const withReplicas = (replicas: number, zones = 3) => files(text(replicas, zones));
const ruled = (...rules: ReturnType<typeof rule>[]) =>
  files(text(3), { 'rules.json': JSON.stringify([bundle(rules)]) });
const withPolicy = (followers: number) =>
  files(text(3), {
    'policies.sql': `CREATE PLACEMENT POLICY p FOLLOWERS=${followers} SURVIVAL_PREFERENCES="[zone, host]";\nALTER TABLE shop.orders PLACEMENT POLICY=p;\n`,
  });
const renamed = (replicas: number, level: string) => files(text(replicas).replaceAll('zone', level));
/** Three machines with three stores each. */
const shared = (replicas: number) =>
  files(
    text(replicas)
      .replace('[zone, host]', '[host]')
      .replace(
        /10\.0\.(\d)\.(\d)\n {4}config:\n.*/g,
        '10.0.$1.1\n    port: 2016$2\n    status_port: 2018$2\n    config:\n      storage.block-cache.capacity: 1GB\n      server.labels: { host: h$1 }',
      ),
  );
const withPd = (hosts: readonly string[], zones = 3) =>
  files(hosts.reduceRight((all, host) => adding('pd_servers', `host: ${host}`, all), text(3, zones)));
const pods = (replicas: number, pd = 3) => ({
  'db.yaml': manifest({ tikv: 'replicas: 6, requests: { storage: 500Gi }', replicas, pd }),
});

// A majority of 4 is 3, and one of 6 is 4. So a domain with half of the voters is needed.
const rows: readonly (readonly [name: string, today: Files, wanted: Files, says?: RegExp])[] = [
  ['3 to 5 in three zones', slowly(3), slowly(5), /one zone .* step 1\..* 4 voters with 2 .* as learners/],
  ['5 to 3 in three zones', slowly(5), slowly(3), /4 voters with 2 .* surplus replicas/],
  ['3 to 7 in three zones @all', withReplicas(3), withReplicas(7), /one zone/],
  ['3 to 5 in four zones', withReplicas(3, 4), withReplicas(5, 4)],
  ['5 to 3 in five zones @all', withReplicas(5, 5), withReplicas(3, 5)],
  ['1 to 3, whose start survives no loss', withReplicas(1), withReplicas(3)],
  ['3 to 4, whose end does not survive it', withReplicas(3), withReplicas(4)],
  ['3 to 5 in three data centres @all', renamed(3, 'dc'), renamed(5, 'dc'), /one dc /],
  ['3 to 5 on three machines', shared(3), shared(5), /one host /],
  ['3 to 5 by a rule @all', ruled(rule('default', 3)), ruled(rule('default', 5)), /4 voters with 2/],
  ['3 to 5 by a policy @all', withPolicy(2), withPolicy(4), /4 voters with 2/],
  ['3 to 5 on Kubernetes', pods(3), pods(5), /one zone .*4 voters with 2/],
  ['two more learners', ruled(rule('default', 3)), ruled(rule('default', 3), rule('more', 2, [], 'learner'))],
  [
    'the promotion of two learners, which copies nothing',
    ruled(rule('default', 3), rule('more', 2, [], 'learner')),
    ruled(rule('default', 5)),
    /\b1.min,.* one zone\.$/,
  ],
  ['3 to 5 PD in three zones', withPd([]), withPd(['10.0.1.2', '10.0.2.2']), /zone z1 .* 2 of .*4 members/],
  ['3 to 5 PD in five zones @all', withPd([], 5), withPd(['10.0.4.1', '10.0.5.1'], 5)],
  [
    '3 to 5 PD in four zones, where the new zone joins first',
    withPd([], 4),
    withPd(['10.0.1.2', '10.0.4.1'], 4),
  ],
  ['3 to 5 PD on Kubernetes @all', pods(3), pods(3, 5), /2 of .*4 members/],
  ['5 to 3 PD on Kubernetes', pods(3, 5), pods(3), /2 of .*4 members/],
];

describe('a loss that stops the service only in the middle of a step', () => {
  for (const [name, today, wanted, says] of rows)
    it(`is ${says ? 'a' : 'no'} risk of ${name}`, () => {
      const { risks, refused } = answered(today, wanted);
      assert.deepEqual(refused, []);
      const midway = risks.filter((risk) => risk.includes('not during'));
      assert.equal(midway.length, says ? 1 : 0, risks.join('\n'));
      if (says) assert.match(midway.join(), says);
    });
});
