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
    ['design --data 500GB --qps 5k', /^✓ .*Monitoring/s, /Write this design/],
    [`simulate ${scenario}`, /Busiest store/, /AUTO_RANDOM/],
  ] as const) {
    it(`in two parts, with no line twice: ${line} @all`, async () => {
      const [head = '', tail = '', ...more] = await writesOf(line);
      assert.match(head, first);
      assert.doesNotMatch(head, rest);
      assert.match(tail, rest);
      assert.deepEqual([tail.includes(head.split('\n')[0] ?? ''), more], [false, []]);
    });
  }

  it('except in JSON, which is printed in one piece @all', async () => {
    assert.equal((await writesOf(`simulate ${scenario} --format json`)).length, 1);
  });

  for (const format of ['text', 'json', 'markdown'])
    it(`in a terminal, where only text gets the table of compare before the change plan: ${format}${format === 'text' ? '' : ' @all'}`, async () => {
      const args = [
        'compare',
        'samples/six-stores/topology.yaml',
        '--edit',
        'add 1 tidb',
        '--format',
        format,
      ];
      const call = { args, cwd: process.cwd(), env: { LC_ALL: 'C' } };
      const early: string[] = [];
      const { out } = await runInProcess({ ...call, showMeanwhile: (...lines) => early.push(...lines) });
      if (format !== 'text') return assert.deepEqual([early, out === ''], [[], false]);
      assert.match(early.join('\n'), /TiKV, TiDB, PD.*One machine fails.*Planning the change…$/s);
      assert.doesNotMatch(early.join('\n'), /Change plan/);
      assert.equal(early[0], out.split('\n')[0]);
      assert.equal(out, (await runInProcess(call)).out);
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
