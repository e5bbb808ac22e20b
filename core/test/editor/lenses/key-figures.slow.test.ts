import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import { sizeCluster } from '#core/answers/size/size';
import { analyse } from '#core/check/analyse';
import { sizeLenses } from '#core/editor/lenses/size';
import { describeCluster } from '#core/model/description/describe';
import { wordedFigure } from '#core/present/key-figure';
import { sizeKeyFigures } from '#core/present/summaries/size/key-figures';

/** Returns the files of a sample's first level, and its saved output of `pd-ctl`. */
function filesOf(sample: string, hasPlan: boolean) {
  return readdirSync(`samples/${sample}`, { recursive: true, encoding: 'utf8' })
    .filter((path) => /^(?:state.)?[^/\\]+\.(?:yaml|json|sql)$/.test(path))
    .filter((path) => hasPlan || !path.includes('.plan.'))
    .map((path) => ({
      path: path.replace('\\', '/'),
      text: readFileSync(`samples/${sample}/${path}`, 'utf8'),
    }));
}

describe('the lenses show the large figures of the report', () => {
  const language = 'en';
  const samples = readdirSync('samples').filter((name) => !/README|changes/.test(name));
  for (const sample of samples.map((name) => (name === 'overlays' ? 'overlays/base' : name)))
    for (const hasPlan of new Set([false, filesOf(sample, true).length > filesOf(sample, false).length]))
      it(`samples/${sample}${hasPlan ? '' : ', without a plan file'}`, () => {
        const { clusters, plans } = analyse(filesOf(sample, hasPlan), { language, withoutRules: true });
        const cluster =
          clusters.find(({ fragment, kind }) => !fragment && kind !== 'tiup-scale-out') ?? assert.fail();
        const plan = plans.get(cluster);
        const rows = sizeLenses(cluster, plan, language);
        const figures = sizeKeyFigures(sizeCluster(describeCluster(cluster, plan), { language }));
        const stores = rows.filter(({ section }) => section.role === 'tikv').flatMap((row) => row.figures);
        for (const topic of ['disks', 'memory'])
          assert.ok(
            stores.some((lens) => lens.topic === topic && lens.titles.at(-1) !== ''),
            `TiKV keeps ${topic}`,
          );
        for (const { id, value, note = '', assumedKeys } of figures.map((one) =>
          wordedFigure(one, language),
        )) {
          // Only TiDB's line has room for its CPU. The memory of a shared machine is asked for, and not advised.
          if (/^(?:TiKV|PD|TiFlash).*, (?:estimated|measured)$|for a shared machine/.test(note)) continue;
          const lenses = rows.flatMap((row) => row.figures).filter(({ topic }) => topic === id);
          const lens = lenses.find(({ titles: [title] }) => ` ${title} `.includes(` ${value} `));
          assert.ok(lens, `${value} is not in ${lenses.map(({ titles }) => titles[0]).join(' | ')}`);
          if (assumedKeys) assert.ok(lens.asks, `a click on ${lens.titles[0]} asks`);
        }
      });
});
