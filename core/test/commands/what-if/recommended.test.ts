import { strict as assert } from 'node:assert';
import { offeredRemedies, recommendedOf } from '#core/commands/what-if/offered-remedies';
import type { Remedy, RemedyKind } from '#core/model/results/remedy';

const remedy = (kind: RemedyKind, costPerMonth: number, untilMonth: number | null, more = {}): Remedy => ({
  kind,
  title: kind,
  changes: [{ key: kind, value: 1 }],
  costPerMonth,
  untilMonth,
  until: '',
  status: 'ok',
  drawback: '',
  remains: [],
  purchases: [],
  ...more,
});
const nodes = remedy('nodes', 900, 30);

describe('the recommended option for 12 months', () => {
  const rows: readonly (readonly [string, readonly Remedy[], RemedyKind | null])[] = [
    ['the cheapest that lasts', [nodes, remedy('machines', 200, 13)], 'machines'],
    ['a setting before a purchase', [nodes, remedy('setting', 0, null)], 'setting'],
    ['not a cheaper one that ends in the last month', [nodes, remedy('machines', 200, 12)], 'nodes'],
    ['the longest if none lasts', [remedy('nodes', 900, 9), remedy('machines', 200, 4)], 'nodes'],
    ['never one that gives up safety', [nodes, remedy('setting', 0, null, { givesUpSafety: true })], 'nodes'],
    ['none if all give up safety', [remedy('objective', 0, null, { givesUpSafety: true })], null],
    [
      'not one that more than triples the nodes',
      [remedy('nodes', 900, 30, { isOutOfProportion: true }), remedy('machines', 2000, 30)],
      'machines',
    ],
    ['that one if there is no other', [remedy('nodes', 900, 30, { isOutOfProportion: true })], 'nodes'],
    [
      'a dearer one that leaves no guessed shortage',
      [remedy('nodes', 100, 30, { remains: ['a guess'] }), remedy('machines', 200, 30)],
      'machines',
    ],
    [
      'nodes for two days before cores for the whole year',
      [
        remedy('nodes', 900, 30, { temporary: { costPerMonth: 900, costInAll: 60 } }),
        remedy('machines', 200, 30),
      ],
      'nodes',
    ],
    [
      'the lower monthly price, if both pay the same once',
      [remedy('nodes', 900, 30, { costOnce: 5000 }), remedy('machines', 200, 30, { costOnce: 5000 })],
      'machines',
    ],
    ['none without options', [], null],
  ];
  for (const [what, remedies, expected] of rows)
    it(`is ${what}`, () => {
      const offered = offeredRemedies(
        remedies.map((one) => ({ remedy: one, provenRemains: 0 })),
        12,
      );
      assert.equal(
        recommendedOf(
          offered.map((one) => one.remedy),
          12,
        ),
        expected,
      );
    });
});
