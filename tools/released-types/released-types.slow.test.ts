import { strict as assert } from 'node:assert';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { breaksOf } from './breaks';
import { libraryEntry, releasesFolder, withChecker } from './checker';
import { declarationsOf } from './declarations';

describe('the types of the library', () => {
  it('still fit the programs of every stored release', () => {
    const releases = readdirSync(releasesFolder).map((name) => `${releasesFolder}/${name}`);
    assert.ok(releases.length > 0);
    withChecker([libraryEntry, ...releases], (checker) => {
      for (const release of releases)
        assert.deepEqual({ [release]: breaksOf(checker, release, libraryEntry) }, { [release]: [] });
    });
  });
});

const library = `
interface Box<Item> { a: readonly Item[] }
interface Tree { children: Tree[]; value: number }
export interface Result {
  count: number; note?: string; status: 'ok' | 'failed'; cost: number | null;
  deep: Box<Box<Box<Box<Box<{ leaf: number }>>>>>;
  tree: Tree; byZone: Record<string, { bytes: number }>; range: [number, number];
  event: { kind: 'move'; to: string } | { kind: 'end' };
}
interface Options {
  seed?: number; how?: 'crash' | 'hang'; fail: string; flags?: { qps?: string };
  onStep?: (preview: { share: number }, unused?: never) => void;
}
export declare function run(options?: Options): Result;`;

const leaf = 'run().deep.a[].a[].a[].a[].a[].leaf';
const option = 'run(argument 1)';

/** Each row replaces a text of the library above, and names the first break. A row without one is allowed. */
const changes: readonly (readonly [from: string, to: string, found?: string])[] = [
  ['count: number', 'count: number | null', 'run().count can now be null'],
  ['count: number', 'count?: number', 'run().count is now optional'],
  ['count: number', 'count: Missing', 'run().count has no checked type'],
  ['count: number;', '', 'run().count is removed'],
  ['note?: string;', '', 'run().note is removed'],
  ['leaf: number', 'leaf: number | null', `${leaf} can now be null`],
  ['leaf: number', 'leaf?: number', `${leaf} is now optional`],
  ['leaf: number', '', `${leaf} is removed`],
  ['tree: Tree', 'tree: Tree | null', 'run().tree can now be null'],
  ['value: number', 'value: string', 'run().tree.value can now be string'],
  ['bytes: number', 'bytes: number | undefined', 'run().byZone.*.bytes can now be undefined'],
  ['[number, number]', '[number, number | null]', 'run().range[] can now be null'],
  ['to: string', '', 'run().event.to is removed'],
  ["'failed'", "'failed' | null", 'run().status can now be null'],
  ["'failed'", "'broken'", 'run().status can now be "broken"'],
  ["'end'", "'stop'", `run().event can now be { kind: "stop"; }`],
  ['seed?: number;', '', `${option}.seed is removed`],
  ['qps?: string', '', `${option}.flags.qps is removed`],
  ['seed?', 'seed', `${option}.seed is now required`],
  ['seed?', 'top: number; seed?', `${option}.top is now required`],
  ['options?', 'options', `${option} is now required`],
  [" | 'hang'", '', `${option}.how no longer accepts "hang"`],
  ['share: number', 'share?: number', `${option}.onStep(argument 1).share is now optional`],
  ['unused?: never', 'unused?: string', `${option}.onStep(argument 2) can now be string`],
  ['function run', 'function start', 'run is removed'],
  ['export interface Result', 'interface Result', 'Result is removed'],
  ['leaf: number', 'leaf: number; added: string | null'],
  ["'failed'", "'failed' | 'unknown'"],
  ["{ kind: 'end' }", "{ kind: 'end' } | { kind: 'split' }"],
  ['cost: number | null', 'cost: number'],
  ['note?', 'note'],
  [
    '?: (preview: { share: number }, unused?: never) => void',
    '?(preview: { share: number }, added?: string): void',
  ],
  ['seed?', 'top?: number; seed?'],
  ["'hang'", "'hang' | 'pause'"],
  ['fail:', 'fail?:'],
];

describe('the comparison with stored types', () => {
  let folder: string;
  let breaks: string[][];

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'regionwise-types-'));
    const write = (name: string, text: string) => {
      writeFileSync(join(folder, name), text);
      return join(folder, name);
    };
    const source = write('library.ts', library);
    const stored = write(
      'stored.d.ts',
      withChecker([source], (checker) => declarationsOf(checker, source)),
    );
    const changed = changes.map(([from, to], index) => write(`${index}.ts`, library.replace(from, to)));
    breaks = withChecker([stored, ...changed], (checker) =>
      changed.map((file) => breaksOf(checker, stored, file)),
    );
  });
  after(() => rmSync(folder, { recursive: true }));

  for (const [index, [from, to, found]] of changes.entries()) {
    it(found ? `finds that ${found}` : `allows ${to} in place of ${from}`, () => {
      assert.ok(library.includes(from));
      assert.equal(breaks[index]?.[0], found);
    });
  }
});
