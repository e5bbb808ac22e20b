import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/**
 * V8 compiles `measure` during its loop, and leaves that code again in the middle of the literal. Without our loader,
 * Node 24.16 and 26.10 then print 3.5 four times.
 */
const program = `
function measure(rounds, base) {
  let hasLooped = false;
  if (rounds > 0) {
    for (let round = 0; round < rounds; round++);
    hasLooped = true;
  }
  return { rounds: hasLooped ? Math.abs(rounds) : 1, size: base + 0.5 };
}
for (let base = 0; base < 30; base++) measure(0, base);
console.log([0, 1, 2, 3].map((base) => measure(100000, base)).map(({ size }) => size).join());
`;

/** These flags fix the order of the compilations, which otherwise depends on the machine's load. */
const fixedOrder = ['--no-concurrent-osr', '--no-turbofan', '--concurrent-recompilation-delay=200'];

describe('a loaded bundle', () => {
  for (const debug of ['', '1'])
    it(`keeps the numbers of its objects apart, with REGIONWISE_DEBUG=${debug}`, () => {
      const folder = mkdtempSync(join(tmpdir(), 'regionwise-numbers-'));
      const bundle = join(folder, 'bundle.cjs');
      writeFileSync(bundle, program);
      const { stdout, stderr } = spawnSync(process.execPath, fixedOrder, {
        input: `require('./server/bin/load.cjs').load(${JSON.stringify(bundle)}, 'bundle')`,
        env: { ...process.env, REGIONWISE_DEBUG: debug },
        encoding: 'utf8',
      });
      rmSync(folder, { recursive: true });
      assert.deepEqual([stdout, stderr], ['0.5,1.5,2.5,3.5\n', '']);
    });
});
