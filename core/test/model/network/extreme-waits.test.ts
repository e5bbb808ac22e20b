import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { leastWaitOf, tailHopsOf, takenMs } from '#core/model/network/extreme-waits';
import { electionMessageMs } from '#core/model/network/waits';
import { openWorkspace } from '#core/workspace/workspace';
import { type Sited, sitedFiles, sitedNetwork } from './sited';

const sites = ['a', 'b', 'c'];
/** A round trip takes 1 ms within a site, 4 ms between a and b, and 40 ms to c. */
const links = 'network: { host: 1 ms, zone: 40 ms, links: [{ between: [a, b], roundTrip: 4 ms }] }';
const from = (zone: string, more = '') => `${links}\nworkload: { qps: 100, zone: ${zone}${more} }`;
const rules = [
  ['leader', 1, 'a'],
  ['follower', 2, 'b', 'c'],
] as const;
const kept: Sited = { sites, rules, plan: from('a') };

function sheetOf(sited: Sited) {
  const { clusters, plans } = openWorkspace(sitedFiles(sited), {});
  assert.ok(clusters[0]);
  const { network, demand } = describeCluster(clusters[0], plans.get(clusters[0]));
  return { network, sheet: demand.sheet };
}

describe('the slowest requests', () => {
  // biome-ignore format: a table
  const rows: readonly (readonly [title: string, Sited, point: number, range: number, write: number])[] = [
    ['stay near with all leaders near', kept, 1, 2 + 1, 2 + 1 + 1 + 4],
    ['take two round trips to a far leader of PD', { ...kept, pdLeader: 'c' }, 1, 80 + 1, 80 + 1 + 1 + 4],
    ['have the worst places if leaders are everywhere', { sites, plan: from('a') }, 40, 80 + 40, 80 + 40 + 40 + 40],
    ['go through the far follower', { ...kept, plan: from('a', ', replicaRead: follower') }, 40 + 40, 2 + 80, 8],
    ['wait for a second phase before v5.0', { ...kept, version: 'v4.0.16' }, 1, 3, 8 + 2 + 1 + 4],
  ];
  for (const [title, sited, ...expected] of rows)
    it(`${title}, in the model and in the formulas of the p99`, () => {
      const { network, sheet } = sheetOf(sited);
      const ofModel = (['point', 'read', 'write'] as const).map(
        (kind) => takenMs(network, tailHopsOf(network, kind)).mid,
      );
      const ofFormulas = ['point_wait', 'range_wait', 'write_wait'].map((name) =>
        Number(sheet.value(name)?.mid.toFixed(6)),
      );
      assert.deepEqual([ofModel, ofFormulas], [expected, expected]);
    });

  it('follow the formulas of a plan', () => {
    const plan = `${from('a')}\nformulas: { commit_phases: 2, majority_trip: 10 ms }`;
    assert.equal(
      sheetOf({ ...kept, plan })
        .sheet.value('write_wait')
        ?.mid.toFixed(1),
      '27.0',
    );
  });

  it('keep the whole range of an assumed round trip', () => {
    // Five round trips between regions, of 10 to 70 ms each.
    const { low = 0, high = 0 } =
      sheetOf({ sites: ['r1/a', 'r2/b', 'r3/c'] }).sheet.value('write_wait') ?? {};
    assert.ok(Math.abs(low - 50) < 5 && Math.abs(high - 350) < 20, `${low} to ${high}`);
  });

  it('show their round trips in the derivation', () => {
    const { sheet } = sheetOf({ ...kept, pdLeader: 'c' });
    assert.equal(sheet.derivation('range_wait', 'en')?.source, '2 × 40 ms (a–c) + 1 ms (a): plan file');
  });
});

describe('the fastest write, and a message of an election,', () => {
  // biome-ignore format: a table
  const rows: readonly (readonly [title: string, Sited, write: number, message: number])[] = [
    ['follow the links', { sites, plan: links }, 1 + 1 + 1 + 4, 20],
    ['count a known far leader of PD for the write', { ...kept, pdLeader: 'c' }, 40 + 1 + 1 + 4, 20],
    ['ignore assumed round trips', { sites: ['r1/a', 'r2/b', 'r3/c'] }, 0, 1],
    ['ignore a round trip that no two stores have', { sites, plan: 'network: { region: 80 ms }' }, 0, 1],
  ];
  for (const [title, sited, ...expected] of rows)
    it(title, () => {
      const network = sitedNetwork(sited);
      assert.deepEqual([leastWaitOf(network, 'write').ms, electionMessageMs(network)], expected);
    });
});
