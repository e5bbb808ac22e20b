import { strict as assert } from 'node:assert';
import { rankedRows } from '../../src/commands/rank-rows';

describe('the order of the parts that can fail', () => {
  const part = (label: string, description: string, path: string) => ({ label, description, part: { path } });
  const rows = [
    { label: 'Several parts…' },
    part('Zone az2', '2 TiKV · 1 PD', 'zone=az2'),
    part('Link az1–az2', 'the network between them is cut', 'link=az1:az2'),
    part('kv10 (10.0.1.10)', '1 TiKV · az1', 'host=kv10'),
    part('kv1 (10.0.2.1)', '1 TiKV · az2', 'host=kv1'),
    { label: 'Network partition…', description: 'cuts all links' },
  ];
  for (const [typed, first] of [
    ['az2', ['Zone az2', 'kv1 (10.0.2.1)', 'Link az1–az2']],
    [' AZ2', ['Zone az2']],
    ['kv1', ['kv1 (10.0.2.1)', 'kv10 (10.0.1.10)']],
    ['link', ['Link az1–az2']],
    ['network', ['Network partition…', 'Link az1–az2']],
  ] as const)
    it(`"${typed}" finds ${first[0]} first`, () =>
      assert.deepEqual(
        rankedRows(rows, typed)
          .slice(0, first.length)
          .map(({ label }) => label),
        first,
      ));
});
