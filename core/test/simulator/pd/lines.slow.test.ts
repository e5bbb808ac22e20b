import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { describeCluster } from '#core/model/description/describe';
import { leastRepairMs } from '#core/model/network/lanes';
import { Lines } from '#core/simulator/pd/lines';
import { openWorkspace } from '#core/workspace/workspace';
import { type Sited, sitedFiles } from '../../model/network/sited';
import { stated } from '../../stated';

const hourMs = 3_600_000;
const filesOf = (links: string, rules?: Sited['rules']) =>
  sitedFiles({
    sites: ['east/a', 'east/b', 'west/c'],
    plan: `observed: { storeUsed: 1.5 TB }\nhardware: { tikv: { disk: 8 TB } }\nnetwork: { links: [${links}] }`,
    rules: rules ?? [
      ['voter', 1, 'a'],
      ['voter', 1, 'b'],
      ['voter', 1, 'c'],
    ],
  });
const link = (ends: string, megabits: number) => `{ between: [${ends}], bandwidth: ${megabits} Mbit/s }`;
const leadersInA: Sited['rules'] = [
  ['leader', 1, 'a'],
  ['follower', 1, 'b'],
  ['follower', 1, 'c'],
];

function describedOf(files: ReturnType<typeof filesOf>) {
  const { clusters, plans } = openWorkspace(files, {});
  assert.ok(clusters[0]);
  return describeCluster(clusters[0], plans.get(clusters[0]));
}

describe('the repair of a store of 1.5 TB over a link', () => {
  // At 40 Mbit/s, 1.5 TB take 300,000 s. The other store of the lost one's zone gets all replicas.
  const rows: [title: string, links: string, subnet: number, hours: number, rules?: Sited['rules']][] = [
    ['that all leaders are behind', link('east, west', 40), 3, 83.3],
    ['that is five times slower', link('east, west', 8), 3, 417],
    ['that half of the leaders are behind', link('east, west', 40), 1, 41.7],
    ['for each zone', `${link('a, c', 20)}, ${link('b, c', 20)}`, 3, 83.3],
    ['from the zone of all leaders', `${link('a, c', 20)}, ${link('b, c', 20)}`, 3, 167, leadersInA],
  ];
  for (const [title, links, subnet, hours, rules] of rows)
    it(`${title} takes ${hours} hours`, () => {
      const files = filesOf(links, rules);
      const answer = simulate(files, { fail: `host=h10.0.${subnet}.11` });
      assert.ok(answer.ok);
      const { repair } = answer.result;
      const { network, nodes } = describedOf(files);
      const on = (last: number) => nodes.filter(({ address }) => address === `10.0.${subnet}.${last}`);
      const times = [
        (repair?.endsMs ?? 0) - (repair?.startsMs ?? 0),
        leastRepairMs(network, on(11), on(12), 1.5e12),
      ];
      for (const ms of times) assert.ok(Math.abs(ms / hourMs / hours - 1) < 0.12, `${ms / hourMs} hours`);
      assert.match(
        stated(answer.result, 'link'),
        /limited by the link between \w+ and \w+ \(\d+ Mbit\/s; \d+ Mbit\/s would lift/,
      );
    });

  it('is as fast as without a stated link, at the bandwidth that the answer names', () => {
    const resultOf = (links: string) => {
      const answer = simulate(filesOf(links), { fail: 'host=h10.0.3.11' });
      assert.ok(answer.ok);
      return answer.result;
    };
    const [, enough] = /; (\d+) Mbit/.exec(stated(resultOf(link('east, west', 40)), 'link')) ?? [];
    const lifted = resultOf(link('east, west', Number(enough)));
    assert.doesNotMatch(stated(lifted, 'link'), /link/);
    assert.ok((lifted.repair?.endsMs ?? 0) < 1.05 * (resultOf('').repair?.endsMs ?? 0));
  });
});

describe('stores that catch up over a link of 40 Mbit/s', () => {
  it('share its 5 MB/s', () => {
    const lines = new Lines(describedOf(filesOf(link('east, west', 40))));
    // The stores 4 and 5 are in the west, and have no leaders yet.
    const leaders = [1, 1, 1, 1, 0, 0];
    assert.deepEqual(
      [
        lines.catchUpRate(4, [4], leaders),
        lines.catchUpRate(4, [4, 5], leaders),
        lines.catchUpRate(0, [0], leaders),
      ],
      [5e6, 2.5e6, Number.POSITIVE_INFINITY],
    );
  });
});
