import { strict as assert } from 'node:assert';
import { why } from '#core/index';
import { zoned } from '../../cluster-of';
import { asJson, asSql, type StoreList } from './store-lists';

/** Returns stores with these numbers of Regions, of 96 MiB each, that take 10 MiB each on a disk of 1,000 GiB. */
function listOf(counts: readonly number[], metaOf = (_: number): object => ({})): StoreList {
  const stores = counts.map((count, at) => ({
    store: {
      id: at + 1,
      address: `10.0.${at + 1}.1:20160`,
      state_name: 'Up',
      version: '8.5.0',
      ...metaOf(at),
    },
    status: {
      ...{ capacity: '1000GiB', available: `${1_024_000 - 10 * count}MiB`, used_size: `${10 * count}MiB` },
      ...{ leader_count: count / 3, region_count: count, region_size: 96 * count },
      ...{ leader_weight: 1, region_weight: 1, uptime: '900h0m0s' },
    },
  }));
  return { count: stores.length, stores };
}

function answerOn(...texts: readonly string[]) {
  const answer = why(texts.map((text, at) => ({ path: `${at}.txt`, text })));
  assert.ok(answer.ok);
  return answer.result;
}

const symptomsIn = (text: string) => answerOn(text).symptoms?.map(({ what }) => what);
const labelled = (key: string, values: string) => (at: number) => ({
  labels: [{ key, value: values.split(' ')[at] }],
});

describe('a table of stores', () => {
  const even = listOf([900, 900, 900]);
  for (const [without, status] of [
    ['leader_score', 'ok'],
    ['state_name', 'unknown'],
    ['available', 'unknown'],
    ['region_size', 'unknown'],
  ] as const)
    it(`is ${status} without ${without}`, () =>
      assert.equal(answerOn(asSql(even, without)).outcome.status, status));

  it('keeps the labels of the topology if it has none, and names its estimate', () => {
    const answer = why([
      { path: 'topology.yaml', text: zoned(3, 1) },
      { path: 'a.txt', text: asSql(listOf([900, 900, 0]), 'labels') },
    ]);
    assert.ok(answer.ok);
    assert.deepEqual(
      answer.result.compared?.map(({ place }) => place),
      ['z1', 'z2', 'z3'],
    );
    assert.match(answer.result.assumptions.join(), /no used size/);
  });
});

describe('the odd stores', () => {
  it('are the empty ones, even if most are empty', () =>
    assert.deepEqual(
      symptomsIn(asJson(listOf([0, 0, 0, 0, 0, 0, 900, 900, 900]))),
      Array(6).fill('few-regions'),
    ));

  it('include one whose zeros an old PD has omitted', () => {
    const text = asJson(listOf([900, 900, 900, 0], () => ({ version: '2.1.19' })));
    assert.deepEqual(symptomsIn(text.replace(/"\w+":0,/g, '')), ['few-regions']);
  });

  it('get no ✓ if no rule matches them', () => {
    const constraints = [{ key: 'disk', op: 'in', values: ['ssd'] }];
    const rule = { group_id: 'pd', id: 'default', start_key: '', end_key: '', role: 'voter', count: 3 };
    const { outcome, symptoms } = answerOn(
      asJson(listOf([900, 900, 900, 0], labelled('disk', 'ssd ssd ssd sdd'))),
      JSON.stringify([{ ...rule, label_constraints: constraints }]),
    );
    assert.equal(outcome.status, 'warning');
    assert.match(symptoms?.[0]?.causes.find(({ status }) => status === 'found')?.text ?? '', /disk=sdd/);
  });

  // A rack takes at most one replica of each of 36,000 Regions.
  for (const [racks, thousands, status] of [
    ['a a a a b c d', [9, 9, 9, 9, 18, 18, 36], 'ruled-out'],
    ['a a a a a a b b b c d', [6, 6, 6, 6, 6, 6, 12, 12, 12, 18, 18], 'found'],
  ] as const)
    it(`have uneven racks ${status} with ${thousands} thousand Regions`, () => {
      const { symptoms } = answerOn(
        asJson(
          listOf(
            thousands.map((count) => 1000 * count),
            labelled('rack', racks),
          ),
        ),
      );
      const causes = symptoms?.findLast(({ what }) => what === 'fuller')?.causes;
      assert.equal(causes?.find(({ id }) => id === 'uneven-zones')?.status, status);
    });
});
