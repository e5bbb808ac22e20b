import { strict as assert } from 'node:assert';
import { spawnSync } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

describe('the code cache', () => {
  let [folder, bundle, cache] = ['', '', ''];
  const write = (word: string) =>
    writeFileSync(bundle, `console.log('${word}'); process.exitCode = 3; // end`);

  function assertPrints(word: string): void {
    const script = `require('./server/bin/load.cjs').load(${JSON.stringify(bundle)}, 'bundle.cjs')`;
    // With `-e`, Node would load `crypto` itself.
    const { stdout, stderr, status } = spawnSync(process.execPath, { input: script, encoding: 'utf8' });
    assert.deepEqual([stdout, stderr, status], [`${word}\n`, '', 3]);
    assert.deepEqual(readdirSync(folder).sort(), ['bundle.cjs', 'bundle.cjs.cache']);
  }

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'regionwise-cache-'));
    bundle = join(folder, 'bundle.cjs');
    cache = `${bundle}.cache`;
    write('副本');
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  const cases: readonly [name: string, change: () => void, word: string, isKept: boolean][] = [
    ['is used again', () => {}, '副本', true],
    ['is replaced after an edit of the same length', () => write('集群'), '集群', false],
    ['is replaced when it is cut off @all', () => truncateSync(cache, 100), '副本', false],
    [
      'is replaced when V8 rejects it @all',
      () => writeFileSync(cache, readFileSync(cache).fill(0, 0, 8)),
      '副本',
      false,
    ],
  ];
  for (const [name, change, word, isKept] of cases) {
    it(name, () => {
      assertPrints('副本');
      const { ino } = statSync(cache, { bigint: true });
      change();
      assertPrints(word);
      assert.equal(statSync(cache, { bigint: true }).ino === ino, isKept);
    });
  }

  const uses: readonly [name: string, code: string, word: string][] = [
    ['is not loaded before its use', "process.moduleLoadList.includes('NativeModule crypto')", 'false'],
    ['gives its exports', 'crypto.randomUUID().length', '36'],
    ['can be copied, as `import()` does @all', '({ ...crypto }).randomUUID().length', '36'],
  ];
  for (const [name, code, word] of uses) {
    it(`runs a bundle whose module of Node ${name}`, () => {
      writeFileSync(
        bundle,
        `const crypto = require('node:crypto'); console.log(String(${code})); process.exitCode = 3;`,
      );
      assertPrints(word);
    });
  }

  it('is left out when it cannot be written', () => {
    mkdirSync(cache);
    assertPrints('副本');
  });
});
