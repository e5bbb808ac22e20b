import { strict as assert } from 'node:assert';
import { render } from '#core/base/messages/message';
import { withEdits } from '#core/commands/compare/versions';
import { caveatsOf } from '#core/generate/reshape/caveats';
import { change } from '#core/index';
import { raisedTimeoutPlace } from '#core/rules/pd/far-member';
import type { InputFile } from '#core/workspace/files';
import { threeZones as plannedZones } from '../../three-zones';
import { describedIn, edited, filesOf, opened, type Shape, threeZones, tryEdits } from './clusters';

type Files = readonly InputFile[];

/** Returns a cluster without a workload, so that `size` orders nothing, after some replacements in its files. */
function cluster(shape: Partial<Shape>, ...replacements: [RegExp | string, string][]): Files {
  return filesOf({ ...threeZones, isolation: undefined, plan: '', ...shape }).map(({ path, text }) => ({
    path,
    text: replacements.reduce((last, [from, to]) => last.replace(from, to), text),
  }));
}

const textOf = (files: Files, path = 'topology.yaml') => files.find((file) => file.path === path)?.text ?? '';

function outcomeOf(files: Files, edits: string) {
  const today = opened(files);
  const after = withEdits(today, edits.split(';'), 'en');
  if (!after.ok) assert.fail(render(after.problem, 'en'));
  const [old = [], wanted = []] = [today, after.result].map((one) => [
    ...new Set(one.cluster.instances.map(({ host }) => host?.value)),
  ]);
  // Another test has the sentence on new sites, which most layouts have.
  const caveats = caveatsOf(after.result)
    .map((one) => render(one, 'en'))
    .filter((text) => !text.startsWith('The proposal uses'));
  // These clusters have no objective, so two cities always end with the caveat that asks for one.
  if (/two-cities(?!.*layout)/.test(edits))
    assert.match(caveats.pop() ?? '', /`set objectives\.survive=\w+`/);
  return {
    machines: `+${wanted.filter((one) => !old.includes(one)).length} -${old.filter((one) => !wanted.includes(one)).length}`,
    caveats: caveats.join(' '),
  };
}

const withRegions = { levels: ['region', 'zone', 'host'] };
const shared = { tikv: [1, 1, 1], isShared: true };
const waiting = '\n      raftstore.raft-min-election-timeout-ticks: 50';

/** Monitoring has a machine of its own, in the last zone. */
const clusters = {
  'three zones': cluster({}),
  'two zones': cluster({ tikv: [2, 2] }),
  'shared machines': cluster(shared),
  'shared monitoring': cluster({ ...shared, plan: undefined }, ['10.0.3.131', '10.0.3.1']),
  'bare shared machines': cluster({ ...shared, levels: [] }),
  'zones that PD lacks': cluster({}, ['[zone, host]', '[host]']),
  'a level without values': cluster({ ...shared, levels: ['host'] }, ['[host]', '[zone, host]']),
  'unplaced PD and TiDB': cluster({ plan: undefined }, [/10\.0\.(\d\.1\d\d)/g, '10.9.$1']),
  'guessed PD and TiDB': cluster({ tikv: [2, 2], plan: undefined }),
  'an unplaced store': cluster({}, ['zone: z3, host: h3-2', 'host: h3-2']),
  'two regions': cluster(withRegions),
  'one region': cluster(withRegions, [/far3/g, 'near']),
  '[zone, dc]': cluster(withRegions, [/zone/g, 'dc'], [/region/g, 'zone']),
  'named cities': cluster({}, [/z1/g, 'ams1'], [/z(\d)/g, 'fra$1']),
  'long timeouts in z1': cluster({}, [/host: h1-\d }/g, `$&${waiting}`]),
};

describe('layouts', () => {
  // Two cities double the TiKV and the PD of each near zone: 2 × (2 + 1) new machines.
  const rows: readonly [keyof typeof clusters, edits: string, machines: string, caveat?: RegExp][] = [
    ['three zones', 'layout two-cities far=Z1', '+6 -0'],
    ['three zones', 'layout two-cities far=z1; layout two-cities', '+6 -0'],
    ['three zones', 'add 2 tikv z3; add 2 pd z3; layout two-cities far=z3', '+12 -0'],
    ['three zones', 'layout two-cities far=oslo', '+11 -5'],
    ['named cities', 'layout two-cities', '+10 -4', /`layout two-cities far=ams1`/],
    ['long timeouts in z1', 'layout two-cities', '+6 -0'],
    ['two regions', 'layout two-cities far=far3', '+6 -0'],
    ['two regions', 'layout three-zones', '+5 -5', /`layout two-cities far=far3`/],
    ['one region', 'layout two-cities far=z2', '+6 -0'],
    ['[zone, dc]', 'layout two-cities', '+6 -0'],
    ['shared machines', 'layout two-cities far=z3', '+2 -0'],
    ['shared monitoring', 'layout two-cities far=oslo', '+3 -1'],
    ['bare shared machines', 'layout three-zones', '+2 -2', /`place all zone=z1,z2,z3`/],
    ['bare shared machines', 'place all zone=z1,z2,z3; layout three-zones', '+0 -0'],
    ['a level without values', 'layout three-zones', '+2 -2', /taken to be in one/],
    ['zones that PD lacks', 'layout three-zones', '+0 -0'],
    ['unplaced PD and TiDB', 'layout three-zones', '+0 -0', /`place pd zone=z1,z2,z3`/],
    ['unplaced PD and TiDB', 'layout two-cities far=z3', '+6 -0', /does not move these machines/],
    ['unplaced PD and TiDB', 'layout three-zones; place pd zone=z1; place tidb zone=z1', '+0 -0'],
    ['guessed PD and TiDB', 'layout three-zones', '+2 -0', /`place pd zone=z1,z2,z1`/],
    ['an unplaced store', 'layout three-zones', '+0 -0', /`place machine=10.0.3.2 zone=/],
    ['two zones', 'add 2 tikv zone=z3', '+2 -0', /loss of z1 .* `move pd=10.0.1.102:2379 zone=z3`/],
    ['two zones', 'add 2 tikv zone=z3; move pd=10.0.1.102:2379 zone=z3', '+3 -1'],
  ];
  for (const [name, edits, machines, caveat = /^$/] of rows)
    it(`${edits} on ${name}: ${machines} machines`, () => {
      const outcome = outcomeOf(clusters[name], edits);
      assert.equal(outcome.machines, machines);
      assert.match(outcome.caveats, caveat);
    });

  // A replica takes 2 TB. Four disks of 2 TB have room for two replicas, but not for four.
  for (const [repair, isSaid] of [
    ['anywhere', true],
    ['replace', false],
  ] as const)
    it(`${isSaid ? 'name' : 'keep no'} room for a zone of the main city with repair: ${repair}`, () => {
      const files = plannedZones(`workload: { sizeOnDisk: 6 TB }
hardware: { tikv: { disk: 2 TB } }
objectives: { survive: zone, rebuild: zone, repair: ${repair} }`);
      const after = withEdits(opened(files), ['layout two-cities far=z3'], 'en');
      assert.ok(after.ok);
      assert.equal(
        caveatsOf(after.result).some((one) => /room for all 4 replicas/.test(render(one, 'en'))),
        isSaid,
      );
    });

  const today = clusters['shared machines'];

  for (const role of ['tiflash', 'tiproxy', 'ticdc'])
    it(`name an edit that spreads ${role} too`, () => {
      const edits = `add 2 ${role} z1; layout three-zones`;
      const edit = /`(move .*)`/.exec(outcomeOf(today, edits).caveats)?.[1];
      assert.equal(outcomeOf(today, `${edits}; ${edit}`).caveats, '');
    });

  it('switch placement rules on before the change plan saves them', () => {
    const files = cluster(shared, ['global:', '# regionwise: version=v4.0.16\nglobal:']);
    const answer = change(files, edited(files, 'leaders z1'));
    assert.match(
      answer.ok ? JSON.stringify(answer.result.steps) : '',
      /set enable-placement-rules true.*placement-rules save/,
    );
  });

  for (const name of ['three-regions', 'two-cities'])
    it(`${name} keeps the leaders' zone, and compresses TiKV's messages`, () => {
      const after = edited(clusters['two regions'], 'leaders z3', `layout ${name}`);
      assert.deepEqual(JSON.parse(textOf(after, 'leaders.json'))[0].label_constraints[0].values, ['z3']);
      assert.match(textOf(after), /server.grpc-compression-type: gzip/);
    });

  const laterEdits = [
    ['add tikv z4', 'z4 z4'],
    ['add tikv z9', 'z4'],
    ['layout three-regions', ''],
  ] as const;
  for (const [edit, zones] of laterEdits)
    it(`give only far stores long election timeouts, after ${edit}`, () => {
      const after = edited(today, 'layout two-cities', edit);
      const ids = opened(after)
        .cluster.instances.filter(raisedTimeoutPlace)
        .map(({ id }) => id);
      const nodes = describedIn(after).nodes.filter(({ id }) => ids.includes(id));
      assert.equal(nodes.map(({ domains }) => domains.get('zone')).join(' '), zones);
    });

  for (const [version, isEnabled] of [
    ['v4.0.16', true],
    ['v5.0.0', false],
  ] as const)
    it(`${isEnabled ? 'enable' : 'need not enable'} placement rules on ${version}`, () => {
      const files = cluster(shared, ['global:', `# regionwise: version=${version}\nglobal:`]);
      assert.equal(textOf(edited(files, 'leaders z1')).includes('enable-placement-rules: true'), isEnabled);
    });

  const refusals = [
    ['layout three-zones far=z1', /`layout two-cities far=z1`/],
    ['layout two-cities far=', /far=Z/],
    ['layout two-cities far=a:b', /a:b/],
    ['leaders z1; layout two-cities far=z1', /`leaders zone=z2`/],
  ] as const;
  for (const [edits, cause] of refusals)
    it(`refuse ${edits}`, () => {
      const after = tryEdits(today, edits.split(';'));
      assert.match(after.ok ? '' : render(after.problem, 'en'), cause);
    });
});

describe('a comment on a setting that an edit changes', () => {
  const rows = [
    ['# One replica in each zone.\n    replication.isolation-level: zone', false],
    ['replication.max-replicas: 3 # three replicas', false],
    ['# 三副本\n    replication.max-replicas: 3', false],
    ['# Use 3 or 5.\n    replication.max-replicas: 3', true],
    ['# Ask the DBA first (OPS-3).\n    replication.max-replicas: 3', true],
    ['# lease: 3\n    replication.max-replicas: 3', true],
  ] as const;
  for (const [lines, stays] of rows)
    it(`${stays ? 'stays' : 'goes'}: ${JSON.stringify(lines)}`, () => {
      const files = cluster({}, ['  pd:\n', `  pd:\n    ${lines}\n`]);
      assert.equal(textOf(edited(files, 'replicas 5')).includes('#'), stays);
    });
});
