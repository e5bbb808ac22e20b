import { strict as assert } from 'node:assert';
import { wholeCluster } from '#core/commands/compare/files-to-write';
import { withEdits } from '#core/commands/compare/versions';
import { openToday, versionOf } from '#core/commands/open-proposal';
import { type InputFile, network, simulate, survive } from '#core/index';
import { type Sited, sitedFiles } from './sited';

const sites = ['z1', 'z2', 'z3'];
const plan = 'workload: { zone: z1 }\nnetwork: { zone: 10 ms, host: 0.001 ms }';
const rules: Sited['rules'] = [
  ['leader', 1, 'z1'],
  ['voter', 2, 'z2', 'z3'],
];

/** Gives the file of the rules the name under which the edit `leaders` writes it. */
const asEdited = (files: InputFile[]) =>
  files.map((file) => ({ ...file, path: file.path.replace('rules.json', 'leaders.json') }));

/** Returns the output of `pd-ctl member`, with a priority for each zone. */
function members(priorities: readonly number[], leader: number): InputFile {
  const listed = priorities.map((priority, index) => ({
    name: `pd-${index + 1}`,
    client_urls: [`http://10.0.${index + 1}.1:2379`],
    ...(priority > 0 && { leader_priority: priority }),
  }));
  return { path: 'members.json', text: JSON.stringify({ members: listed, leader: listed[leader] }) };
}

function answersTo(files: InputFile[]) {
  const waits = network(files);
  const cut = simulate(files, { fail: 'link=z1:z3', untilMs: 300_000 });
  const survival = survive(files);
  assert.ok(waits.ok && cut.ok && survival.ok);
  return [
    Math.round(waits.result.sites[0]?.waits.find(({ kind }) => kind === 'read')?.ms.mid ?? -1),
    cut.result.client.sites[0]?.failing.high,
    survival.result.links.find(({ between }) => between === 'z1:z3')?.status,
  ];
}

describe('the place of PD’s leader', () => {
  const ruled = sitedFiles({ sites, plan, rules });
  // The application and the leaders of the Regions are in z1. A far timestamp takes 1.5 × 10 ms.
  // biome-ignore format: a table
  const places: readonly [string, InputFile[], readMs: number, failing: number, gate: string][] = [
    ['follows the priorities that come with leaders.json', asEdited(ruled), 0, 0, 'ok'],
    ['follows the priorities of a dump', [...ruled, members([5, 0, 0], 0)], 0, 0, 'ok'],
    ['follows a dump that prefers a far member', [...asEdited(ruled), members([0, 0, 5], 2)], 15, 1, 'failed'],
    ['is far, if the known leader shows that the script has not run', asEdited(sitedFiles({ sites, plan, rules, pdLeader: 'z3' })), 15, 1, 'failed'],
    ['may move, if a dump has no priorities', [...asEdited(ruled), members([0, 0, 0], 0)], 0, 0, 'failed'],
    ['is only a guess beside other rules, which passes no gate', ruled, 0, 1, 'failed'],
  ];
  for (const [name, files, ...expected] of places)
    it(name, () => assert.deepEqual(answersTo(files), expected));

  it('follows the edit leaders, also in the written files, whatever priorities were saved before', () => {
    const today = openToday([...sitedFiles({ sites, plan }), { ...members([0, 0, 5], 2), state: true }], {
      language: 'en',
    });
    assert.ok(today.ok);
    const edited = withEdits(today.result, ['leaders zone=z1'], 'en');
    assert.ok(edited.ok);
    const written = wholeCluster(today.result, versionOf(today.result, edited.result), 'en');
    assert.deepEqual(answersTo([...written.files]), [0, 0, 'ok']);
  });

  it('is not hit by the loss of a zone whose member has a lower priority', () => {
    const answer = simulate(asEdited(ruled), { fail: 'zone=z3', untilMs: 300_000 });
    assert.ok(answer.ok);
    assert.match(JSON.stringify(answer.result), /PD’s leader \S*10\.0\.1\.1\S* is not affected/);
  });
});
