import { strict as assert } from 'node:assert';
import { simulate, survive } from '#core/index';
import { type AnswerOutcome, formatOutcome } from '#core/model/results/outcome';
import { stated } from '../../stated';
import { filesOf, type Hidden, type Shape } from './clusters';

const usual: Shape = { tikv: [1, 1, 2, 2, 3, 3], pd: [1, 2, 3], tidb: [1, 2] };

const broken = ({ conditions }: AnswerOutcome) =>
  conditions.flatMap(({ what, status }) => (status === 'ok' ? [] : `${what} ${status}`)).join(', ');

/** The conditions that do not hold are those of `survive`, and of a simulated failure of z1. */
const rows: readonly (readonly [
  name: string,
  Partial<Shape>,
  Hidden[],
  headline: string,
  conditions: string,
  tier?: string,
])[] = [
  ['a healthy cluster', {}, [], '✓ Survives the loss of any one zone', ''],
  [
    'the same without dumps and load',
    {},
    ['states of stores', 'states of members', 'load'],
    '✓ Survives the loss of any one zone',
    '',
    ' @all',
  ],
  ['two PD in a zone', { pd: [1, 1, 2] }, [], '✕ Losing zone z1 can stop the cluster', 'pd failed'],
  ['all TiDB in a zone', { tidb: [1, 1] }, [], '✕ Losing zone z1 can stop the cluster', 'tidb failed'],
  [
    'two PD in each of two zones',
    { pd: [1, 1, 2, 2] },
    [],
    '✕ Losing zone z1 or zone z2 can stop the cluster',
    'pd failed',
    ' @all',
  ],
  ['busy TiDB', { tidbCpu: 70 }, [], '✕ Losing one host can overload TiDB', 'load failed'],
  [
    'PD without zones',
    {},
    ['zones of PD'],
    '? Survives the loss of a zone, if the 3 PD are in 3 zones',
    'pd unknown',
    ' @all',
  ],
  [
    'five of them',
    { pd: [1, 1, 2, 2, 3] },
    ['zones of PD'],
    '? Survives the loss of a zone, if no zone has more than 2 of the PD',
    'pd unknown',
    ' @all',
  ],
  [
    'PD and TiDB without zones',
    {},
    ['zones of PD', 'zones of TiDB', 'load'],
    '? Survives the loss of a zone, if the 3 PD are in 3 zones and TiDB is in 2 zones',
    'pd unknown, tidb unknown',
  ],
  [
    'one TiFlash',
    { tiflash: [1] },
    [],
    '▲ Survives the loss of any one zone, but some losses make TiFlash queries fail',
    'tiflash warning',
  ],
  [
    'one TiFlash replica on two nodes',
    { tiflash: [1, 2] },
    [],
    '▲ Survives the loss of any one zone, but some losses make TiFlash queries fail',
    'tiflash warning',
    ' @all',
  ],
  [
    'two TiFlash replicas in one zone',
    { tiflash: [1, 1], tiflashReplicas: 2 },
    [],
    '▲ Survives the loss of any one zone, but some losses make TiFlash queries fail',
    'tiflash warning',
    ' @all',
  ],
];

describe('the conditions of a verdict', () => {
  for (const [name, shape, hidden, headline, conditions, tier = ''] of rows) {
    it(`${name}: ${headline}${tier}`, () => {
      const files = filesOf({ ...usual, ...shape }, ...hidden);
      const [survived, simulated] = [survive(files), simulate(files, { fail: 'zone=z1', untilMs: 120_000 })];
      assert.ok(survived.ok && simulated.ok);
      const own = ({ conditions: all, ...rest }: AnswerOutcome) => ({
        ...rest,
        conditions: all.filter(({ what }) => what !== 'files' && what !== 'requests'),
      });
      assert.equal(formatOutcome(survived.result.outcome), headline);
      assert.equal(broken(own(survived.result.outcome)), conditions);
      assert.equal(broken(own(simulated.result.outcome)), conditions);
    });
  }

  it('says that no TiDB was checked', () => {
    const files = filesOf({ ...usual, tidb: [] });
    for (const answer of [survive(files), simulate(files, { fail: 'zone=z1', untilMs: 120_000 })]) {
      assert.ok(answer.ok);
      assert.match(stated(answer.result.outcome, 'assumes'), /no TiDB server, so one is assumed to stay up/);
    }
  });

  for (const [tiflash, named] of [
    [[1], 'TiDB and TiKV'],
    [[1, 2], 'TiDB, TiKV and TiFlash'],
  ] as const) {
    it(`assumes that ${named} carry the load, with ${tiflash.length} TiFlash`, () => {
      const files = filesOf({ ...usual, tiflash }, 'load');
      for (const answer of [survive(files), simulate(files, { fail: 'zone=z1', untilMs: 120_000 })]) {
        assert.ok(answer.ok);
        assert.equal(
          /The remaining (.*) are assumed to carry/.exec(stated(answer.result.outcome, 'assumes'))?.[1],
          named,
        );
      }
    });
  }
});
