import { strict as assert } from 'node:assert';
import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { CodeAction, Diagnostic } from 'vscode-languageserver';
import { coveredText } from '#core/base';
import { costlyRuns, runs, someOf } from '../../../tools/mocha/runs';
import { Desk } from '../cli/command';
import { LanguageClient } from '../lsp/language-client';
import { marked, type Planted, planted } from './planted';

const inFormats = (line: string, ...formats: string[]) =>
  formats.map((format) => `${line} --format ${format}`);

const checksOf = (path: string) => [
  ...inFormats(`check ${path}`, 'text', 'json', 'github', 'markdown', 'sarif'),
  `check ${path} --fix --dry-run`,
  `check ${path} --baseline out/baseline --write-baseline`,
];

const questionsAbout = (path: string) =>
  [
    `survive ${path} --all`,
    `size ${path} --all`,
    `why ${path} --all`,
    `collect ${path}`,
    `alerts ${path}`,
    `network ${path} --all`,
  ].flatMap((line) => [line, `${line} --format json`]);

const changeOf = (files: string) => inFormats(`change ${files}`, 'text', 'json', 'markdown');

/** Every command in every format. A file with the ending `.txt` gets the same findings, but no search for slips. */
const eachOnce = [
  ...checksOf('faulty.yaml.txt'),
  ...questionsAbout('faulty.yaml.txt'),
  ...changeOf('today.yaml wanted.yaml'),
  ...inFormats('simulate wanted.yaml --fail FAILURE --html out/page', 'text', 'json'),
  'design wanted.plan.yaml --from wanted.yaml --html out/page --format json',
  'import faulty.yaml.txt',
  'demo faulty.yaml.txt --html out/page',
  'demo wanted.yaml --tour',
];

const variants = [...questionsAbout('wanted.yaml'), ...changeOf('wanted.yaml today.yaml')];

/** These search for slips, which takes ten times as long as the rest of a command. */
const searching = [
  ...['faulty.yaml', 'wanted.yaml', 'broken.yaml'].flatMap(checksOf),
  ...['faulty.yaml', 'broken.yaml'].flatMap(questionsAbout),
  ...['today.yaml faulty.yaml', 'today.yaml broken.yaml'].flatMap(changeOf),
  'demo faulty.yaml --html out/page',
];

/** One search for slips serves all formats. */
const searchingOnce = [
  'check faulty.yaml',
  ...['json', 'github', 'markdown', 'sarif'].map((format) => `--output ${format}=out/${format}`),
].join(' ');

const forExample = [
  ...eachOnce,
  searchingOnce,
  'check broken.yaml.txt',
  'check broken.yaml.txt --fix --dry-run',
  'survive broken.yaml.txt --all',
  'change today.yaml faulty.yaml.txt',
];

const forDrawnFiles = [...someOf([...eachOnce, ...variants], 12), ...someOf(searching, 2)];

type Opened = readonly (readonly [stage: keyof Planted, name: string])[];

const openedOfExample: Opened = [
  ['faulty', 'topology.yaml'],
  ['broken', 'topology.yaml.txt'],
];

const openedOfDrawnFiles: Opened = someOf(
  (['wanted', 'faulty', 'broken'] as const).map((stage) => [stage, 'topology.yaml'] as const),
  2,
);

const plan = 'workload: { data: 10 GB }\nhardware: { tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\n';

const failures: Readonly<Record<string, string>> = {
  TiUP: 'machine=10.0.0.4',
  Kubernetes: 'store=orders-tikv-0',
};

/** Gives a YAML file its own folder, because the manifests of one folder are read together. A plan stays with its cluster. */
const inOwnFolder = (word: string) =>
  word.includes('.yaml') ? `${word.replace(/(?:\.plan)?\.yaml/, '')}/${word}` : word;

const wordsOf = ({ message, relatedInformation }: Diagnostic) => [message, relatedInformation];

function assertHidden(text: string, where: string): void {
  const leaks = text.split('\n').flatMap((line) => /.{0,100}zq9.{0,40}/i.exec(line)?.[0] ?? []);
  assert.equal(leaks.length, 0, `${where} shows:\n${leaks.join('\n')}`);
}

describe('planted secrets', function () {
  this.timeout(0);

  for (const [platform, { example, files }] of Object.entries(planted)) {
    it(`are covered in every line of a file for ${platform}`, () => {
      fc.assert(
        fc.property(files, (texts) => {
          for (const [name, text] of Object.entries(texts)) {
            const covered = coveredText('cluster.yaml', text);
            assert.equal(covered.length, text.length);
            assertHidden(covered, name);
          }
        }),
        { ...runs(100, 4), includeErrorInReport: true },
      );
    });

    it(`stay out of all that the commands print and write for ${platform}`, () => {
      const desk = new Desk().write({ [inOwnFolder('wanted.plan.yaml')]: plan });
      const folder = join(desk.folder, 'out');
      fc.assert(
        fc.property(files, fc.constant(forDrawnFiles), (texts, lines) => {
          for (const [name, text] of Object.entries(texts))
            desk.write({ [inOwnFolder(`${name}.yaml`)]: text, [inOwnFolder(`${name}.yaml.txt`)]: text });
          for (const line of lines) {
            mkdirSync(folder);
            const { out, err } = desk.run(
              line
                .replace('FAILURE', failures[platform] ?? '')
                .split(' ')
                .map(inOwnFolder),
            );
            assert.doesNotMatch(
              err,
              /crashed|flag|failure domain|wanted.yaml has errors/i,
              `${line}: ${err}`,
            );
            const written = readdirSync(folder).map((name) => readFileSync(join(folder, name), 'utf8'));
            assertHidden([out, err, ...written].join('\n'), line);
            rmSync(folder, { recursive: true });
            if (line === searchingOnce) assert.equal(written.length, 4, err);
            // A refused change would print no commands, and so prove nothing.
            if (line.startsWith('change today.yaml wanted.yaml --format'))
              assert.match(out, /json_text/, out + err);
          }
        }),
        { ...costlyRuns(3, 2), examples: [[example(), forExample]] },
      );
      desk.clear();
    });

    it(`stay out of hovers, diagnostics, the titles of actions and the report for ${platform}`, async () => {
      const client = await LanguageClient.ready();
      await fc.assert(
        fc.asyncProperty(files, fc.constant(openedOfDrawnFiles), async (texts, opened) => {
          for (const [stage, name] of opened) {
            const text = texts[stage];
            const uri = client.open(text, name);
            const diagnostics = (await client.pull(uri)).items;
            const lines = text.split('\n');
            const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } };
            const actions = await client.ask<CodeAction[]>('textDocument/codeAction', uri, {
              range,
              context: { diagnostics: [] },
            });
            const positions = lines.flatMap((line, at) =>
              [...line.matchAll(/[\w.-]+:|zq9a/gi)].map(({ index }) => ({ line: at, character: index })),
            );
            const hovers = someOf(positions, 40).map((position) =>
              client.ask('textDocument/hover', uri, { position }),
            );
            const shown = [
              diagnostics.map(wordsOf),
              actions.map(({ title }) => title),
              await Promise.all(hovers),
              await client.request('regionwise/report', { uri }),
            ];
            assert.match(text, marked);
            assertHidden(JSON.stringify(shown, undefined, 1), 'the editor');
            client.close(uri);
          }
        }),
        { ...costlyRuns(3, 2), examples: [[example(), openedOfExample]] },
      );
      await client.stop();
    });
  }
});
