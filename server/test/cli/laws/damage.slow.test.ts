import { strict as assert } from 'node:assert';
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { someOf } from '../../../../tools/mocha/runs';
import {
  type Answer,
  ask,
  decidingFiles,
  type Files,
  questions,
  sampleFiles,
  topology,
  withDesk,
} from './clusters';

type Damage = (path: string, text: string) => readonly [path: string, text: string];

const damages: Readonly<Record<string, Damage>> = {
  'gets another name': (path, text) => [path.replace(/[^/]*$/, (name) => `old-${name}`), text],
  'gets another ending': (path, text) => [
    path.replace(/yaml$/, 'yml').replace(/(json|sql)$/, '$1.txt'),
    text,
  ],
  'loses its ending': (path, text) => [path.replace(/\.\w+$/, ''), text],
  'is emptied': (path) => [path, ''],
  'becomes an error page': (path) => [path, '<html>\n<body>502 Bad Gateway</body>\n</html>\n'],
  'gets conflict markers': (path, text) => [path, `<<<<<<< HEAD\n${text}=======\n>>>>>>> other\n`],
  'breaks off': (path, text) => [
    path,
    `${text.slice(0, text.length * 0.7)}${/yaml$/.test(path) ? ': [' : ''}`,
  ],
};

const badness = ({ mark }: Answer) => ['✓', '▲', '?', '✕'].indexOf(mark ?? '✕');

/** Asserts that no answer gets better unless it names the file, and that no gate prints ✕ and passes. */
function assertNoSilentGain(
  files: Files,
  path: string,
  asked: (at: number) => readonly string[],
  main: string,
  isAsked: (question: string) => boolean = () => true,
) {
  const { [path]: text = '', ...others } = files;
  const before = new Map<string, Answer>();
  for (const [at, [what, damage]] of Object.entries(damages).entries())
    if (asked(at).some(isAsked))
      it(`${path} ${what}`, () => {
        const [newPath, newText] = damage(path, text);
        for (const [index, question] of asked(at).entries()) {
          if (!isAsked(question)) continue;
          const old = before.get(question) ?? withDesk(files, (desk) => ask(desk, question, '.'));
          before.set(question, old);
          const operand = (at + index) % 2 === 0 || path === main ? '.' : main;
          const now = withDesk({ ...others, [newPath]: newText }, (desk) => ask(desk, question, operand));
          const shown = `${question} on ${operand}\n${now.err}${now.out}`;
          assert.notEqual(now.code, null, shown);
          const isBetter = badness(now) < badness(old) || (now.code === 0 && old.code !== 0);
          if (isBetter)
            assert.ok((now.err + now.out).includes(basename(newPath)), `${old.headline}\n${shown}`);
          if (/--require|--fail-on|^(?:maintenance|change|why|compare)/.test(question) && now.mark === '✕')
            assert.notEqual(now.code, 0, shown);
        }
      });
}

describe('a damaged file that decides the answer improves no mark and no exit code in silence', () => {
  for (const [index, [path, text, beside]] of decidingFiles.entries()) {
    const files = { 'topology.yaml': topology, ...beside, [path]: text };
    it(`${path} fails the stop of a zone`, () => {
      assert.equal(withDesk(files, (desk) => ask(desk, questions[4], 'topology.yaml')).mark, '✕');
    });
    // Each damage meets the gate of maintenance, and each file meets every command.
    const inTurn = (at: number) => questions.filter((_, other) => (other + index) % 7 === at);
    const asked = (at: number) => [...new Set([questions[4], ...inTurn(at)])];
    const isGate = (question: string) => /^(?:check|survive|maintenance)/.test(question);
    assertNoSilentGain(files, path, asked, 'topology.yaml', isGate);
    describe('in the other commands @all', () =>
      assertNoSilentGain(files, path, asked, 'topology.yaml', (question) => !isGate(question)));
  }
});

describe('a file that decides the answer, in UTF-16 without a byte order mark', () => {
  for (const [path, text, beside] of decidingFiles)
    it(`keeps the gate from passing, and is named: ${path}`, () =>
      withDesk({ 'topology.yaml': topology, ...beside, [path]: text.replace(/./gs, '$&\0') }, (desk) => {
        for (const operand of ['.', 'topology.yaml']) {
          const { code, out, err } = ask(desk, 'survive PATH --require zone', operand);
          assert.deepEqual([code === 0, (err + out).includes(basename(path))], [false, true], err + out);
        }
      }));
});

describe('an SQL file above the limit of 8 MiB', () => {
  const text = 'INSERT INTO t VALUES (1);\n'.repeat(330_000);
  for (const [name, mark] of [
    ['policies.sql', '?'],
    ['schema.sql', '?'],
    ['shop.orders.000000000.sql', '✓'],
  ] as const)
    it(`gives ${mark} as ${name}`, () =>
      withDesk({ 'topology.yaml': topology, [name]: text }, (desk) => {
        for (const operand of ['.', 'topology.yaml']) {
          const answer = ask(desk, 'survive PATH --require zone', operand);
          assert.deepEqual([answer.mark, answer.out.includes(name)], [mark, mark === '?'], answer.out);
        }
      }));
});

describe('a damaged file of a sample improves no mark and no exit code in silence', () => {
  // The other two have several versions of a cluster, of which one could take the place of another.
  const names = readdirSync('samples').filter(
    (name) => !['README.md', 'changes', 'scenarios'].includes(name),
  );
  const rows = names.flatMap((name, index) => {
    const files = sampleFiles(name);
    const paths = Object.keys(files).filter((path) => !/\.csv$|^tight\//.test(path));
    const main = paths.find((path) => /^(?:topology|(?:tidb-)?cluster)\.yaml$/.test(path)) ?? '';
    return paths.map((path, other) => ({ name, files, path, main, turn: index + other }));
  });
  // These have something to hide: a mistake in the rules, and one in a topology with a plan.
  const isExample = ({ name }: { name: string }) => ['rule-nowhere', 'one-letter'].includes(name);
  const others = someOf(
    rows.filter((row) => !isExample(row)),
    2,
  );
  const gates = ['survive PATH --require host', 'check PATH'];
  for (const { name, files, path, main, turn } of [...rows.filter(isExample), ...others])
    describe(isExample({ name }) ? name : `${name} @all`, () =>
      assertNoSilentGain(files, path, (at) => ((at + turn) % 4 === 0 ? gates : gates.slice(1)), main),
    );
});
