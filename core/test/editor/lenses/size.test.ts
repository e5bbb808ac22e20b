import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { analyse } from '#core/check/analyse';
import { hoverContextAt } from '#core/editor/hover/context';
import { fitted } from '#core/editor/hover/fit';
import { figurePassages, memoryHover } from '#core/editor/hover/sizing';
import { sizeLenses } from '#core/editor/lenses/size';
import { type FixtureCommand, type FixtureInput, runFixtures } from '../../fixtures';

const topology = `server_configs: { pd: { replication.location-labels: [zone] } }
pd_servers: [{ host: 10.0.2.1 }, { host: 10.0.2.2 }, { host: 10.0.2.3 }]
tidb_servers: [{ host: 10.0.3.1 }, { host: 10.0.3.2 }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.1.${n}, config: { server.labels: { zone: z${n} } } }\n`).join('')}`;

const mark = '‸';

/** A case with only a plan has the topology above, or the files of `samples=a.yaml,b.yaml`. */
function opened({ args, files: given }: FixtureInput) {
  const language = args.get('language') === 'zh-cn' ? 'zh-cn' : 'en';
  const samples = (args.get('samples')?.split(',') ?? []).map((path) => ({
    path: path.replace(/.*\//, ''),
    text: readFileSync(`samples/${path}`, 'utf8'),
  }));
  const isAlone = samples.length === 0 && given.every(({ path }) => path.includes('.plan.'));
  const files = [...samples, ...(isAlone ? [{ path: 'topology.yaml', text: topology }] : []), ...given];
  const analysis = analyse(
    files.map((file) => ({ ...file, text: file.text.replace(mark, '') })),
    { language },
  );
  const [cluster] = analysis.clusters;
  assert.ok(cluster !== undefined);
  const plan = analysis.plans.get(cluster);
  const rows = sizeLenses(cluster, plan, language, {
    today: args.get('today'),
    isQuick: args.has('pending'),
  }).filter(({ section }) => (args.get('only') ?? section.role).split(',').includes(section.role));
  return { analysis, files, cluster, plan, rows, language } as const;
}

/** Each row with its longest titles and its note; with `short`, its shortest. */
const lenses: FixtureCommand = (input) => {
  const { rows } = opened(input);
  const at = input.args.has('short') ? -1 : 0;
  const lines = rows.map(
    ({ section, figures, note }) =>
      `${section.name}: ${figures.map(({ titles }) => titles.at(at)).join(' | ')}${note ? `  # ${note.text}` : ''}`,
  );
  return lines.join('\n') || '(nothing)';
};

/** On the setting behind `‸`, else on the sections. */
const hover: FixtureCommand = (input) => {
  const { analysis, files, rows, language } = opened(input);
  const marked = files.find(({ text }) => text.includes(mark));
  const offset = marked?.text.indexOf(mark) ?? 0;
  const context = marked && hoverContextAt(analysis, marked.path, offset, language);
  const passages = context
    ? memoryHover(context, offset)
    : rows.flatMap(({ figures }) => figurePassages(figures, language));
  return fitted(passages, Infinity).replaceAll('\n\n', '\n') || '(nothing)';
};

describe('the lenses of sections', () => {
  runFixtures(join(import.meta.dirname, 'testdata'), { lenses, hover });
});
