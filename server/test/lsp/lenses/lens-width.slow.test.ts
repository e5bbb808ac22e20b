import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import type { CodeLens } from 'vscode-languageserver';
import { groupBy } from '#core/base/collections/maps';
import type { InputFile } from '#core/index';
import { width } from '#core/model/results/width';
import { questions, tightRepair } from '../../../../core/test/answers/agreement/drawn';
import { eachPair } from '../../../../tools/mocha/combinations';
import { costlyRuns, someOf } from '../../../../tools/mocha/runs';
import { LanguageClient } from '../language-client';

function filesOf(sample: string): InputFile[] {
  return readdirSync(`samples/${sample}`, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(?:yaml|json|sql)$/.test(path))
    .map((path) => ({ path, text: readFileSync(`samples/${sample}/${path}`, 'utf8') }));
}

const withoutPlans = (files: readonly InputFile[]) => files.filter(({ path }) => !path.includes('.plan.'));

const languages = ['en', 'zh-cn'];
const samples = readdirSync('samples').filter((name) => name !== 'README.md');

type Row = readonly [sample: string, language: string, hasPlan: boolean];

const examples: readonly Row[] = [
  ['three-zones', 'en', true],
  ['growing', 'zh-cn', true],
  ['full-disk', 'en', false],
  ['kubernetes', 'zh-cn', false],
];

/** A deep run shows each sample in both languages, once with its plan and once without. */
const others: readonly Row[] = someOf(eachPair(samples, languages, [true, false]), 9);

const changes = [
  ['en', 'workload: { data: 10 GB }', ''],
  ['en', 'workload: { data: 900 TB }', ' @all'],
  ['zh-cn', 'workload: { data: 900 TB }', ' @all'],
  ['zh-cn', '', ' @all'],
] as const;

// One server has both languages, so that it starts and warms up once.
describe('language server: a line of lenses has at most 70 columns', () => {
  const saved = new Map<string, string>();
  let client: LanguageClient;
  let folders = 0;

  before(async () => {
    const settingsOf = (_: unknown, uri = '') => ({ language: uri.includes('/zh-cn/') ? 'zh-cn' : 'en' });
    client = await LanguageClient.ready({ files: saved, settingsOf });
  });

  after(async () => {
    assert.deepEqual(client.logged, []);
    await client.stop();
  });

  for (const language of languages) {
    const save = (files: readonly InputFile[]): string => {
      folders += 1;
      for (const { path, text } of files) saved.set(`file:///${language}/${folders}/${path}`, text);
      return `file:///${language}/${folders}/`;
    };

    /** The lines as an editor shows them. No lens has had to fall back on its last resort. */
    const checkedLines = async (uri: string): Promise<string[]> => {
      const found = await client.ask<CodeLens[]>('textDocument/codeLens', uri);
      const lenses = await Promise.all(
        found.map((lens) => (lens.command ? lens : client.request<CodeLens>('codeLens/resolve', lens))),
      );
      const lines = [...groupBy(lenses, ({ range }) => range.start.line).values()].map((line) =>
        line.map(({ command }) => command?.title ?? '(none)').join(' | '),
      );
      // After two verdicts, the commands may go beyond the limit.
      const news = (line: string) =>
        /^([^|]+ \| [^|…]+) \| (?:Simulate|模拟)… \| [^|]+$/.exec(line)?.[1] ?? line;
      assert.deepEqual(
        lines.filter((line) => width(news(line)) > 70 || /\(none\)|See the report|详见报告/.test(line)),
        [],
        uri,
      );
      return lines;
    };

    const assertFit = async (files: readonly InputFile[], keepsLimits = false): Promise<void> => {
      const folder = save(files);
      const lines: string[] = [];
      const uris = files.flatMap(({ path, text }) =>
        path.endsWith('.yaml') ? [client.openAt(folder + path, text)] : [],
      );
      for (const uri of uris) lines.push(...(await checkedLines(uri)));
      for (const uri of uris) client.close(uri);
      const lacksLimit = (line: string) =>
        /\| (?:Disks|磁盘)[^|]*%/.test(line) && !/limit|上限|低于/.test(line);
      if (keepsLimits)
        assert.deepEqual(
          lines.filter((line) => line.includes('TiKV') && lacksLimit(line)),
          [],
        );
      const simulate = language === 'en' ? 'Simulate…' : '模拟…';
      assert.ok(
        lines.some((line) => /^[✓▲✕?] /.test(line)) && lines.some((line) => line.includes(simulate)),
        lines.join('\n'),
      );
    };

    for (const [rows, tag] of [
      [examples, ''],
      [others, ' @all'],
    ] as const)
      for (const [name, , hasPlan] of rows.filter((row) => row[1] === language))
        it(`samples/${name}${hasPlan ? '' : ', without a plan'} (${language})${tag}`, () =>
          assertFit(hasPlan ? filesOf(name) : withoutPlans(filesOf(name)), true));

    it(`holds for random clusters (${language})`, () =>
      fc.assert(
        fc.asyncProperty(questions, fc.boolean(), ({ files }, hasPlan) =>
          assertFit(hasPlan ? files : withoutPlans(files)),
        ),
        { ...costlyRuns(10, 2), examples: [[tightRepair, true]] },
      ));

    it(`a plan with every objective on one line (${language})${language === 'en' ? '' : ' @all'}`, () =>
      assertFit([
        ...withoutPlans(filesOf('six-stores')),
        {
          path: 'topology.plan.yaml',
          text: 'workload: { data: 900 TB, qps: 9M }\nobjectives: { survive: host, headroom: 20 %, rpo: 0, rto: 5 s, p99: 5 ms }\n',
        },
      ]));

    for (const [, plan, tag] of changes.filter((row) => row[0] === language)) {
      it(`changed sections, with ${plan || 'no plan'} (${language})${tag}`, async () => {
        const text = (name: string) => readFileSync(`samples/changes/${name}.yaml`, 'utf8');
        const deployed = {
          kind: 'file',
          at: `${save([{ path: 'the-deployed-version.yaml', text: text('today') }])}the-deployed-version.yaml`,
        };
        const folder = save(plan === '' ? [] : [{ path: 'a.plan.yaml', text: plan }]);
        const uri = client.openAt(`${folder}a.yaml`, text('today'));
        await client.request('regionwise/change', { uri, deployed });
        client.edit(uri, text('today'), text('replace-machine'));
        let lines: string[] = [];
        while (!lines.some((line) => line.startsWith('Δ'))) {
          // Each request starts the server’s pause of 400 ms again.
          await new Promise((resume) => setTimeout(resume, 450));
          lines = await checkedLines(uri);
        }
        client.close(uri);
      });
    }
  }
});
