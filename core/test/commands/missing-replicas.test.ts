import { strict as assert } from 'node:assert';
import { change, check, simulate, size, survive, why } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { zoned } from '../cluster-of';
import { resultOf } from './standings/imports';

/** The leaders and the replicas of a store, and its state unless that is Up. */
type Counts = readonly [leaders: number, regions: number, state?: string];

interface Row {
  readonly stores: readonly Counts[];
  /** False if PD's configuration was not saved. */
  readonly isSaved?: false;
  readonly sql?: string;
  /** The replicas of a TiFlash store. */
  readonly tiflash?: number;
}

function filesOf({ stores, isSaved, sql, tiflash }: Row): InputFile[] {
  const listed = stores.map(([leader_count, region_count, state_name = 'Up'], index) => ({
    store: { id: index + 1, address: `10.0.${index + 1}.1:20160`, state_name },
    status: { leader_count, region_count },
  }));
  const labels = [{ key: 'engine', value: 'tiflash' }];
  const learner = {
    store: { id: 99, address: '10.0.9.9:3930', state_name: 'Up', labels },
    status: { leader_count: 0, region_count: tiflash },
  };
  const all = tiflash ? [...listed, learner] : listed;
  const config = { replication: { 'max-replicas': 3, 'location-labels': 'zone' }, schedule: {} };
  return [
    { path: 'topology.yaml', text: zoned(stores.length, 1) },
    { path: 'state/store.json', text: JSON.stringify({ count: all.length, stores: all }), state: true },
    ...(isSaved === false
      ? []
      : [{ path: 'state/config.json', text: JSON.stringify(config), state: true as const }]),
    ...(sql ? [{ path: 'placement.sql', text: sql }] : []),
  ];
}

const even = (count: number, leaders: number, regions: number) =>
  Array.from({ length: count }, (): Counts => [leaders, regions]);
const grown: Counts[] = [...even(2, 2600, 6000), [800, 1500]];
const twoReplicas = 'CREATE PLACEMENT POLICY two FOLLOWERS=1; ALTER TABLE t PLACEMENT POLICY=two;';

describe('replicas that the counts of the stores lack', () => {
  const rows: readonly (readonly [string, Row, missing: boolean])[] = [
    ['18,000 of 18,000', { stores: even(3, 2000, 6000) }, false],
    ['18,400 of 18,000, as during moves', { stores: even(4, 1500, 4600) }, false],
    ['17,640 of 18,000, which is 2 % less', { stores: even(3, 2000, 5880) }, false],
    ['17,637 of 18,000', { stores: even(3, 2000, 5879) }, true],
    ['100 of 120, which is 20 less', { stores: even(4, 10, 25) }, false],
    ['96 of 120', { stores: even(4, 10, 24) }, true],
    [
      'all, with some on a store that is down',
      { stores: [...even(3, 2000, 5000), [0, 3000, 'Down']] },
      false,
    ],
    [
      'all, only with those of a Tombstone',
      { stores: [...even(3, 2000, 5000), [0, 3000, 'Tombstone']] },
      true,
    ],
    ['all, only with those of TiFlash', { stores: grown, tiflash: 4500 }, true],
    ['13,500, where a policy asks for 2', { stores: grown, sql: twoReplicas }, false],
    ['10,500, where a policy asks for 2', { stores: even(3, 2000, 3500), sql: twoReplicas }, true],
  ];
  for (const [title, row, isMissing] of rows)
    it(`${isMissing ? 'reports' : 'accepts'} ${title}`, () => {
      const findings = resultOf(check(filesOf(row))).files.flatMap((file) => file.findings);
      assert.equal(
        findings.some(({ code }) => code === 'state/missing-replicas'),
        isMissing,
      );
    });

  const marks: readonly (readonly [string, Row, ofLoss: string, ofWhy: string, safety: string])[] = [
    ['three stores', { stores: grown }, 'failed', 'warning', 'unsafe'],
    [
      'three stores without the configuration @all',
      { stores: grown, isSaved: false },
      'unknown',
      'unknown',
      'unknown',
    ],
    ['five stores @all', { stores: even(5, 1200, 3000) }, 'unknown', 'warning', 'unknown'],
  ];
  for (const [title, row, ofLoss, ofWhy, safety] of marks)
    it(`gives no answer a ✓ on ${title}`, () => {
      const files = filesOf(row);
      const survival = resultOf(survive(files, { require: 'store' }));
      const simulated = resultOf(simulate(files, { fail: 'store=10.0.1.1:20160', untilMs: 60_000 }));
      const explained = resultOf(why(files)).outcome;
      assert.deepEqual(
        [survival.outcome.status, simulated.outcome.status, explained.status, survival.safety?.answer],
        [ofLoss, ofLoss, ofWhy, safety],
      );
      assert.match(explained.headline, /replicas (are|seem to be) missing/);
      for (const { outcome } of [resultOf(size(files)), resultOf(change(files, files))])
        assert.ok(outcome.conditions.some(({ what, status }) => what === 'replicas' && status !== 'ok'));
    });

  it('takes the 4,500 of 6,000 Regions offline that the third store lacks', () => {
    assert.match(resultOf(survive(filesOf({ stores: grown }))).outcome.headline, /75 % of the data offline/);
  });
});
