import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { simulate } from '#core/index';
import type { SimulateResult } from '#core/model/results/results';
import { runInProcess } from './in-process';

const scenario = 'samples/writes/auto-increment.scenario.yaml';

/** What each write to standard output had. */
async function writesOf(line: string): Promise<string[]> {
  const writes: string[] = [];
  const onOut = (text: string) => void writes.push(text);
  await runInProcess({ args: line.split(' '), cwd: process.cwd(), env: { LC_ALL: 'C' }, onOut });
  return writes;
}

describe('the answer comes before its extras', () => {
  for (const [line, first, rest] of [
    ['design --data 500GB --qps 5k', /^✓ .*Total/s, /Lasts 12 months/],
    ['design --data 500GB --qps 5k --all', /^✓ .*Total/s, /Rejected/],
    [`simulate ${scenario}`, /Hottest store/, /AUTO_RANDOM/],
  ] as const) {
    it(`in two parts, with no line twice: ${line}`, async () => {
      const [head = '', tail = '', ...more] = await writesOf(line);
      assert.match(head, first);
      assert.doesNotMatch(head, rest);
      assert.match(tail, rest);
      assert.deepEqual([tail.includes(head.split('\n')[0] ?? ''), more], [false, []]);
    });
  }

  it('except in JSON, which is printed in one piece', async () => {
    assert.equal((await writesOf(`simulate ${scenario} --format json`)).length, 1);
  });

  it('as a preview for a program, which lacks only the advice', () => {
    const files = readdirSync('samples/writes')
      .map((name) => `samples/writes/${name}`)
      .filter((path) => path.endsWith('.yaml'))
      .map((path) => ({ path, text: readFileSync(path, 'utf8') }));
    const previews: SimulateResult[] = [];
    const answer = simulate(files, { scenario, onStep: (_, preview) => preview && previews.push(preview) });
    assert.ok(answer.ok);
    const { verdict } = answer.result;
    const next = verdict.next.filter(({ title }) => !title.includes('AUTO_RANDOM'));
    assert.deepEqual(previews, [{ ...answer.result, verdict: { ...verdict, next } }]);
  });
});
