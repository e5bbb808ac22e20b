import { strict as assert } from 'node:assert';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import type { CodeAction, Diagnostic } from 'vscode-languageserver';
import { coveredText } from '#core/base';
import { runs } from '../../../tools/mocha/runs';
import { Desk } from '../cli/command';
import { LanguageClient } from '../lsp/language-client';
import { marked, planted } from './planted';

const inFormats = (line: string, ...formats: string[]) =>
  formats.map((format) => `${line} --format ${format}`);

/** What is run on each file by itself. */
const onOneFile = (path: string) => [
  ...inFormats(`check ${path}`, 'text', 'json', 'github', 'markdown', 'sarif'),
  `check ${path} --fix --dry-run`,
  `check ${path} --baseline written --write-baseline`,
  ...[
    `survive ${path} --all`,
    `size ${path} --all`,
    `why ${path} --all`,
    `collect ${path}`,
    `alerts ${path}`,
    `network ${path} --all`,
  ].flatMap((line) => [line, `${line} --format json`]),
];

const invocations = [
  ...['wanted.yaml', 'faulty.yaml', 'broken.yaml'].flatMap(onOneFile),
  ...[
    'today.yaml wanted.yaml',
    'wanted.yaml today.yaml',
    'today.yaml faulty.yaml',
    'today.yaml broken.yaml',
  ].flatMap((files) => inFormats(`change ${files}`, 'text', 'json', 'markdown')),
  ...inFormats('simulate wanted.yaml --fail FAILURE --html written', 'text', 'json'),
  'design wanted.plan.yaml --from wanted.yaml --html written --format json',
  'import faulty.yaml',
  'demo faulty.yaml --html written',
  'demo wanted.yaml --tour',
];

const plan = 'workload: { data: 10 GB }\nhardware: { tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\n';

const failures: Readonly<Record<string, string>> = {
  TiUP: 'machine=10.0.0.4',
  Kubernetes: 'store=orders-tikv-0',
};

function assertHidden(text: string, where: string): void {
  const leaks = text.split('\n').flatMap((line) => /.{0,100}zq9.{0,40}/i.exec(line)?.[0] ?? []);
  assert.equal(leaks.length, 0, `${where} shows:\n${leaks.join('\n')}`);
}

describe('planted secrets', function () {
  this.timeout(0);

  for (const [platform, files] of Object.entries(planted)) {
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
      const desk = new Desk().write({ 'wanted.plan.yaml': plan });
      const written = join(desk.folder, 'written');
      fc.assert(
        fc.property(files, (texts) => {
          desk.write(Object.fromEntries(Object.entries(texts).map(([name, text]) => [`${name}.yaml`, text])));
          for (const line of invocations) {
            desk.write({ written: '' });
            const { out, err } = desk.run(line.replace('FAILURE', failures[platform] ?? '').split(' '));
            assert.doesNotMatch(
              err,
              /crashed|flag|failure domain|wanted.yaml has errors/i,
              `${line}: ${err}`,
            );
            assertHidden(out + err + readFileSync(written, 'utf8'), line);
            rmSync(written);
            // A refused change would print no commands, and so prove nothing.
            if (line.startsWith('change today.yaml wanted.yaml --format'))
              assert.match(out, /json_text/, out + err);
          }
        }),
        { ...runs(3, 2), includeErrorInReport: true },
      );
      desk.clear();
    });

    it(`stay out of hovers, diagnostics, the titles of actions and the report for ${platform}`, async () => {
      const client = await LanguageClient.ready();
      await fc.assert(
        fc.asyncProperty(files, async ({ wanted, faulty, broken }) => {
          for (const text of [faulty, wanted, broken]) {
            const uri = client.open(text);
            const diagnostics: Diagnostic[] = await client.diagnostics(uri);
            const lines = text.split('\n');
            const range = { start: { line: 0, character: 0 }, end: { line: lines.length, character: 0 } };
            const actions = await client.ask<CodeAction[]>('textDocument/codeAction', uri, {
              range,
              context: { diagnostics: [] },
            });
            const hovers = lines.flatMap((line, at) =>
              [...line.matchAll(/[\w.-]+:|zq9a/gi)].map(({ index }) =>
                client.ask('textDocument/hover', uri, { position: { line: at, character: index } }),
              ),
            );
            const shown = [
              diagnostics.map(({ message, relatedInformation }) => [message, relatedInformation]),
              actions.map(({ title }) => title),
              await Promise.all(hovers),
              await client.request('regionwise/report', { uri }),
            ];
            assert.match(text, marked);
            assertHidden(JSON.stringify(shown, undefined, 1), 'the editor');
            client.close(uri);
          }
        }),
        { ...runs(3, 2), includeErrorInReport: true },
      );
      await client.stop();
    });
  }
});
