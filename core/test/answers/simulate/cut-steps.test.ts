import { strict as assert } from 'node:assert';
import { forwardingFault } from '#core/base/facts/forwarding';
import { render } from '#core/base/messages/message';
import { simulate } from '#core/commands/simulate';
import type { SimulateResult } from '#core/model/results/results';
import type { InputFile } from '#core/workspace/files';
import { describedIn, edited, sample, tryEdits } from '../../generate/reshape/clusters';
import { type Sited, sitedFiles } from '../../model/network/sited';

const threeZones = (more: Partial<Sited> = {}) => sitedFiles({ sites: ['z1', 'z2', 'z3'], ...more });
const replaced = (files: InputFile[], from: string | RegExp, to: string) =>
  files.map((file) => ({ ...file, text: file.text.replace(from, to) }));
const withForwarding = (files: InputFile[]) =>
  replaced(files, 'server_configs:', 'server_configs:\n  tidb: { enable-forwarding: true }');
const withoutTidbInZ3 = (files: InputFile[]) => replaced(files, /^.* 10\.0\.3\.2\b.*\n/m, '');

function simulated(files: InputFile[], fail: string): SimulateResult {
  const answer = simulate(files, { fail, seed: 1, language: 'en', untilMs: 300_000 });
  assert.ok(answer.ok, answer.ok ? '' : render(answer.problem, 'en'));
  return answer.result;
}

describe('the next steps for a cut link', () => {
  const cut = 'link=z1:z2';
  const repair = 'Repair the link z1–z2.';
  const useZ3 = `Send the application to the TiDB in z3. ${repair}`;
  const forward =
    'To prevent this outage, turn on TiDB’s enable-forwarding beforehand. Queries then return after about 10 s, and at most 30 s.';
  const leadersInZ1: Partial<Sited> = {
    plan: 'workload: { zone: z2 }',
    rules: [
      ['voter', 1, 'z1'],
      ['follower', 2, 'z2', 'z3'],
    ],
  };
  // Each row has the beginnings of the steps, without those for nodes that never come back.
  const rows: readonly (readonly [string, InputFile[], string, ...string[]])[] = [
    ['only z3 reaches both ends', threeZones(), cut, useZ3, forward],
    [
      // Three TiDB are 60 % busy, so one would be at 180 %.
      'the TiDB in z3 cannot carry the load',
      threeZones({ plan: 'hardware: { default: { cpu: 16 } }\nobserved: { tidbCpu: 60 % }' }),
      cut,
      'Send the application to the TiDB in z3. Those servers would need 180 % of their CPU',
      forward,
    ],
    ['the application is in z3', threeZones({ plan: 'workload: { zone: z3 }' }), cut, repair],
    ['forwarding is on', withForwarding(threeZones()), cut, repair],
    ['the version lacks the setting', withForwarding(threeZones({ version: 'v4.0.16' })), cut, useZ3],
    ['z3 has no TiDB', withoutTidbInZ3(threeZones()), cut, repair, forward],
    [
      'z3 has no TiDB, and z1 has the leaders',
      withoutTidbInZ3(threeZones(leadersInZ1)),
      cut,
      'Keep PD’s leader in z1 (pd-ctl: `member leader transfer`), and send the application to the TiDB in z1.',
      forward,
    ],
    ['z3 is down too', threeZones(), `${cut},zone=z3`, repair, 'Bring back zone z3'],
    ['one end is down anyway', threeZones(), `${cut},zone=z1`, 'Bring back zone z1'],
    [
      'the application’s zone is cut off',
      threeZones({ plan: 'workload: { zone: z1 }' }),
      `${cut},link=z1:z3`,
      'Move the application to the TiDB in z2 and z3',
      'Restore the network',
    ],
  ];
  for (const [name, files, fail, ...expected] of rows)
    it(`if ${name}`, () => {
      const titles = simulated(files, fail)
        .verdict.next.filter(({ isFallback, title }) => !isFallback && !title.startsWith('If '))
        .map(({ title }, index) => title.slice(0, expected[index]?.length));
      assert.deepEqual(titles, expected);
    });

  it('do not advise forwarding for two sites, or a recovery across the cut', () => {
    const twoSites = sitedFiles({ sites: ['z1', 'z2'], plan: 'workload: { zone: z2 }' });
    assert.doesNotMatch(JSON.stringify(simulated(twoSites, cut).verdict.next), /forwarding/);
    assert.doesNotMatch(
      JSON.stringify(simulated(threeZones(), `${cut},zone=z3`).verdict.next),
      /unsafe|pd-recover/,
    );
  });

  it('name a known fault, whether the setting is advised or on', () => {
    const files = threeZones({ version: 'v6.5.3' });
    for (const one of [files, withForwarding(files)])
      assert.match(simulated(one, cut).verdict.next.at(-1)?.unless ?? '', /In v6\.5\.3, .*tikv\/pd#7416/);
  });
});

describe('the known faults of forwarding', () => {
  // Source: the tags of tikv/pd that have the fix of its issue 7416, and the labels of pingcap/tidb#52394.
  const rows = [
    ['7416', 'v6.1.7 v6.5.12 v7.1.2 v7.4.0 v7.5.0'],
    ['52394', 'v8.0.0'],
    [undefined, 'v5.4.3 v7.1.3 v7.5.1 v7.6.0 v8.1.0 v8.5.8 nightly'],
  ] as const;
  for (const [issue, versions] of rows)
    it(`are ${issue ?? 'none'} in ${versions}`, () => {
      for (const version of versions.split(' '))
        assert.equal(/#(\d+)/.exec(render(forwardingFault(version) ?? '', 'en'))?.[1], issue, version);
    });
});

describe('the edit `forwarding`', () => {
  const ownValue = '  - { host: 10.0.1.2, config: { enable-forwarding: false } }\n';
  const v1 = (config: string) => [
    ...replaced(
      sample('kubernetes'),
      /(\n {2}tidb:[\s\S]*?\n {4}config:) \|\n(?: {6}.*\n)+/,
      `$1 ${config}\n`,
    ),
    { path: 'tidb-cluster.plan.yaml', text: 'sites: [zone-a, zone-b, zone-c]\n' },
  ];
  const rows: readonly (readonly [string, InputFile[], string])[] = [
    ['a topology', threeZones(), 'z1:z2'],
    [
      'a topology with a server’s own value',
      replaced(threeZones(), '  - host: 10.0.1.2\n', ownValue),
      'z1:z2',
    ],
    ['a TidbCluster with a table of TOML', v1('|\n      [log]\n      level = "warn"'), 'zone-a:zone-b'],
    ['a TidbCluster with an empty map @all', v1('{}'), 'zone-a:zone-b'],
    ['the groups of Operator 2', sample('operator-v2'), 'eu-central-1a:eu-central-1b'],
  ];
  for (const [name, files, link] of rows)
    it(`ends the failing requests of ${name}`, () => {
      const before = simulated(files, `link=${link}`);
      const edit = before.verdict.next.find(({ when }) => when === 'beforehand')?.edit ?? '';
      const written = edited(files, edit);
      const after = simulated(written, `link=${link}`);
      assert.deepEqual([before.outcome.status, after.cut?.status], ['failed', 'ok']);
      // Nothing is forwarded to the TiFlash of the manifests.
      assert.equal(after.outcome.decidedBy ?? 'tiflash', 'tiflash');
      assert.equal(describedIn(written).requests.forwarding.size, 3);
      assert.equal(after.cut?.repair?.startsMs, null, 'every TiKV reports through another PD');
      assert.deepEqual(edited(written, edit), written, 'a second time changes nothing');
    });

  const refusals = [
    ['a version without the setting', threeZones({ version: 'v4.0.16' }), 'z1:z2', /only since v5\.0\.0/],
    [
      'a map, from which TiDB Operator drops it',
      v1('{ log: { level: warn } }'),
      'zone-a:zone-b',
      /as TOML text first/,
    ],
  ] as const;
  for (const [name, files, link, reason] of refusals)
    it(`is refused and not offered for ${name}`, () => {
      const after = tryEdits(files, ['forwarding']);
      assert.match(after.ok ? '' : render(after.problem, 'en'), reason);
      assert.ok(simulated(files, `link=${link}`).verdict.next.every(({ edit }) => edit === undefined));
    });
});
