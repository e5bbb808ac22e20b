import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { analyse } from '#core/check/analyse';
import { report } from '#core/commands/report';
import { simulate } from '#core/commands/simulate';
import { importFiles } from '#core/generate';
import { change } from '#core/index';
import { changePage } from '#server/report/change-page';
import { importPage } from '#server/report/import-page';
import { reportPage } from '#server/report/page';
import { eachValueOnce } from '../../../tools/mocha/combinations';
import { someOf } from '../../../tools/mocha/runs';
import { display } from '../pasted';
import { reportData, textOf, topologyText } from './fixture';

/** Returns the commands and flags of Regionwise in a page. The commands of other programs have flags of their own. */
function deadEnds(page: string): string[] {
  const text = textOf(page.replace(/<code>(?![^<]*regionwise [a-z]|--)[^<]*<\/code>/g, ''));
  return text.match(/.{0,60}(?:regionwise [a-z]|(?<![\w-])--(?!force)[a-z]).{0,30}/g) ?? [];
}

const read = (path: string) => ({ path, text: readFileSync(path, 'utf8') });

describe('the editor names no command of Regionwise', () => {
  const folders = readdirSync('samples', { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const samples = folders.map(({ name }) => name).filter((name) => name !== 'changes');
  const usual = ['full-disk', 'kubernetes'];
  const others = someOf(
    samples.filter((name) => !usual.includes(name)),
    6,
  );
  for (const [name, language] of eachValueOnce([...usual, ...others], [
    'en-x-editor',
    'zh-cn-x-editor',
  ] as const)) {
    it(`in the report and the diagnostics of ${name}, in ${language}${others.includes(name) ? ' @all' : ''}`, () => {
      const files = readdirSync(`samples/${name}`, { recursive: true, encoding: 'utf8' })
        .filter((path) => /\.(?:yaml|json|sql)$/.test(path) && !/scenario|scale-out/.test(path))
        .map((path) => ({
          ...read(`samples/${name}/${path}`),
          ...(path.startsWith('state') && { state: true as const }),
        }));
      const data = report(analyse(files, { language }), { title: '', madeBy: { version: '' } });
      assert.deepEqual(deadEnds(reportPage(data)), []);
      const clusters = data.clusters.map((cluster) => {
        const fail = cluster.survive?.levels[0]?.failures[0]?.domains[0] ?? '';
        const run = simulate(files, { fail, seed: 1, language, cluster: cluster.id });
        return run.ok ? { ...cluster, simulations: [run.result] } : cluster;
      });
      assert.deepEqual(deadEnds(reportPage({ ...data, clusters })), []);
      for (const { message } of data.clusters
        .flatMap(({ file, otherFiles }) => [file, ...otherFiles])
        .flatMap(({ findings }) => findings))
        assert.doesNotMatch(message, /regionwise [a-z]/);
    });
  }

  it('in the page of an import or of a change @all', () => {
    const imported = importFiles([{ path: 'pasted', text: display }], { language: 'en-x-editor' });
    const planned = change([read('samples/changes/today.yaml')], [read('samples/changes/add-stores.yaml')], {
      language: 'en',
    });
    assert.ok(imported.ok && planned.ok);
    const page = importPage(imported.result.result, false, 'en-x-editor');
    assert.match(page, /tiup ctl:v8\.5\.0 pd -u http:\/\/10\.8\.1\.1:2379 store.*data-ask="size"/s);
    assert.deepEqual([...deadEnds(page), ...deadEnds(changePage(planned.result, 'en'))], []);
  });

  it('but has a button where a saved report has the command', () => {
    const data = reportData(topologyText(3, 1));
    assert.match(reportPage(data), /class="act" data-simulate="zone=z\d/);
    assert.match(textOf(reportPage(data, { hrefOf: () => undefined })), /regionwise \w+ \S+ --fail zone=z\d/);
  });
});
