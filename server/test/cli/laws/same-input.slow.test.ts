import { strict as assert } from 'node:assert';
import { readdirSync } from 'node:fs';
import { someOf } from '../../../../tools/mocha/runs';
import {
  type Answer,
  ask,
  decidingFiles,
  type Files,
  questions,
  regionList,
  sampleFiles,
  storeList,
  topology,
  withDesk,
} from './clusters';

const verdictOf = ({ headline, code }: Answer) => ({ headline, code });
const onOneVersion = questions.filter((question) => !/^(?:change|compare)/.test(question));
const [, , gate, , stop] = questions;

describe('the folder, its topology and its named files give the same answer', () => {
  const assertSame = (files: Files, main: string, asked: readonly string[]) =>
    withDesk(files, (desk) => {
      const named = Object.keys(files).filter((path) => !/\.csv$/.test(path));
      for (const question of asked) {
        const wanted = verdictOf(ask(desk, question, '.'));
        assert.deepEqual(verdictOf(ask(desk, question, main)), wanted, `${question} on ${main}`);
        if (onOneVersion.some((one) => one.split(' ')[0] === question.split(' ')[0]))
          assert.deepEqual(verdictOf(ask(desk, question, ...named)), wanted, `${question} on ${named}`);
      }
    });

  for (const [index, [path, text, beside]] of decidingFiles.entries())
    it(`with ${path}`, () => {
      const asked = questions.filter(
        (question, at) => question === stop || at % decidingFiles.length === index,
      );
      assertSame({ 'topology.yaml': topology, ...beside, [path]: text }, 'topology.yaml', asked);
    });

  // These samples have scale-out files, or lists of Nodes that only a flag is meant to bring in.
  const others = ['README.md', 'changes', 'scenarios', 'kubernetes'];
  const samples = readdirSync('samples').filter((one) => !others.includes(one));
  for (const name of someOf(samples, 2))
    it(`for the sample ${name} @all`, () => {
      const files = sampleFiles(name);
      const main =
        Object.keys(files).find((path) => /^(?:topology|(?:tidb-)?cluster)\.yaml$/.test(path)) ?? '';
      assertSame(files, main, ['survive PATH --require host', 'maintenance PATH']);
    });

  for (const [where, crowd, rules] of [
    ['beside 300 migrations', (n: number) => `${n}_billing.sql`, 'rules.json'],
    ['among 300 subfolders', (n: number) => `app${n}/main.txt`, 'zz/rules.json'],
  ] as const)
    it(`with rules ${where}`, () => {
      const crowded = Array.from({ length: 300 }, (_, n) => [crowd(n), 'SELECT 1;\n']);
      const files = {
        'topology.yaml': topology,
        ...Object.fromEntries(crowded),
        [rules]: decidingFiles[1]?.[1],
      };
      assert.equal(withDesk(files, (desk) => ask(desk, gate, 'topology.yaml')).mark, '✕');
    });

  for (const [what, count, crowd] of [
    ['files', 1001, (n: number) => `${n}_billing.sql`],
    ['subfolders', 501, (n: number) => `app${n}/main.txt`],
  ] as const)
    it(`or says that ${count} ${what} were not all searched`, () => {
      const crowded = Array.from({ length: count }, (_, n) => [crowd(n), 'SELECT 1;\n']);
      withDesk({ 'topology.yaml': topology, ...Object.fromEntries(crowded) }, (desk) => {
        assert.match(ask(desk, gate, 'topology.yaml').headline ?? '', /^\? .*searched/);
        assert.equal(ask(desk, gate, '.').code, 0);
      });
    });
});

describe('saved state gives the same answer wherever it lies', () => {
  const saved = (folder: string) => ({
    'topology.yaml': topology,
    [`${folder}store.json`]: storeList('Up'),
    [`${folder}region.json`]: regionList,
  });
  const others = questions.filter((question) => question !== gate && question !== stop);
  for (const question of [gate, stop, ...someOf(others, 3)])
    it(`${question}${question === gate || question === stop ? '' : ' @all'}`, () => {
      const [command = '', ...rest] = question.replaceAll(' PATH', '').split(' ');
      const versions = command === 'change' ? ['topology.yaml', 'topology.yaml'] : ['topology.yaml'];
      const answerIn = (folder: string, ...more: string[]) =>
        verdictOf(
          withDesk(saved(folder), (desk) =>
            ask(desk, [command, 'PATH', ...rest].join(' '), ...versions, ...more),
          ),
        );
      const wanted = answerIn('saved/', '--state', 'saved');
      assert.notEqual(wanted.code, 2);
      assert.deepEqual(answerIn('state/'), wanted, 'in state');
      assert.deepEqual(answerIn(''), wanted, 'beside the topology');
      assert.deepEqual(answerIn('saved/', 'saved'), wanted, 'as a named folder');
      assert.deepEqual(answerIn('saved/', 'saved/store.json', 'saved/region.json'), wanted, 'as named files');
    });
});

describe('every command answers from a list of stores alone', () => {
  for (const question of [...onOneVersion, 'compare PATH'])
    for (const operand of ['saved', 'saved/store.json'])
      it(`${question} on ${operand}`, () => {
        const { code, err } = withDesk({ 'saved/store.json': storeList('Up') }, (desk) =>
          ask(desk, question, operand),
        );
        assert.ok(code === 0 || code === 1, err);
      });
});

describe('an ordinary file beside a cluster changes nothing', () => {
  const ordinary: Files = {
    'README.md': 'Run CREATE PLACEMENT POLICY p FOLLOWERS=4;\n',
    'notes.txt': 'Ask the network team about 10.0.1.1:20160.\n',
    'answer.json': '',
    'regionwise.rules.yml': '',
    '0001_init.down.sql': '',
    'package.json': '{ "name": "infra" }\n',
    'config.json': '{ "retries": 3 }\n',
    'values.yaml': 'network:\n  mtu: 1500\n',
    'topology.yaml.bak': topology,
    'topology.plan.yaml.orig': 'observed:\n  tidbCpu: 80 %\n',
    'other-store.json': storeList('Down', '10.9'),
    'next-year.yaml': 'workload:\n  data: 8 TB\nobjectives:\n  survive: zone\n',
    'state/notes.txt': 'Saved on Monday.\n',
  };
  const files = { 'topology.yaml': topology, 'topology.plan.yaml': 'observed:\n  tidbCpu: 20 %\n' };
  for (const operand of ['.', 'topology.yaml'])
    for (const question of [gate, stop])
      it(`${question} on ${operand}`, () => {
        const [alone, crowded] = [files, { ...files, ...ordinary }].map((some) =>
          withDesk(some, (desk) => ask(desk, question, operand)),
        );
        assert.equal(alone?.code, 0);
        assert.deepEqual(crowded, alone);
      });
});
