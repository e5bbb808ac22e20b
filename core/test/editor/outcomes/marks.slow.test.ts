import { strict as assert } from 'node:assert';
import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import type { BaseLanguage } from '#core/base';
import { runnableScenario } from '#core/check/scenarios';
import { outcomeLines } from '#core/editor/outcomes/outcome-lines';
import { scenarioAnnotations } from '#core/editor/outcomes/scenario-marks';
import { scenarioDrafts } from '#core/generate/new/scenario-drafts';
import { type InputFile, simulate } from '#core/index';
import { width } from '#core/model/results/width';
import { openWorkspace } from '#core/workspace/workspace';
import { eachValueOnce } from '../../../../tools/mocha/combinations';
import { runs, someOf } from '../../../../tools/mocha/runs';
import { questions } from '../../answers/agreement/drawn';

function filesOf(sample: string): InputFile[] {
  return readdirSync(`samples/${sample}`, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(?:yaml|json|sql)$/.test(path))
    .map((path) => ({ path, text: readFileSync(`samples/${sample}/${path}`, 'utf8') }));
}

function clusterOf(files: readonly InputFile[]) {
  const cluster = openWorkspace(files).clusters.find(
    ({ fragment, kind }) => !fragment && kind !== 'tiup-scale-out',
  );
  assert.ok(cluster !== undefined);
  return cluster;
}

function assertMarksFit(
  files: readonly InputFile[],
  run: { fail: string } | { scenario: string },
  language: BaseLanguage,
) {
  const answer = simulate(files, { ...run, language });
  assert.ok(answer.ok, answer.ok ? '' : answer.problem);
  const { instances } = clusterOf(files);
  const marks = [
    ...answer.result.steps.flatMap((_, step) => outcomeLines(answer.result, instances, language, step)),
    ...('scenario' in run ? scenarioAnnotations(answer.result, 0, language) : []),
  ];
  assert.ok(marks.length > 0);
  assert.deepEqual(
    marks.map(({ text }) => text).filter((text) => width(text) > 40 || /…|NaN|∞/.test(text)),
    [],
  );
}

describe('a mark on a line has at most 40 columns', () => {
  const languages: readonly BaseLanguage[] = ['en', 'zh-cn'];
  const samples = readdirSync('samples').filter((name) => !/^(?:README\.md|changes|scenarios)$/.test(name));

  // Every draft must be runnable. A simulation is costly, so a sample runs only one, and each kind runs in both languages.
  for (const [name, kind, language] of eachValueOnce(someOf(samples, 10), [0, 1, 2, 3, 4], languages)) {
    it(`samples/${name}, with drafts of New Scenario…, which run as they are${language !== 'en' ? ' @all' : ''}`, () => {
      const files = filesOf(name);
      const cluster = clusterOf(files);
      const drafts = scenarioDrafts(cluster, cluster.path, language);
      assert.equal(drafts.filter((draft) => draft.name !== 'cut-link').length, 5);
      const path = 'new.scenario.yaml';
      for (const [index, { text }] of drafts.entries()) {
        const withDraft = [...files, { path, text }];
        if (index === kind) assertMarksFit(withDraft, { scenario: path }, language);
        else assert.ok(runnableScenario(openWorkspace(withDraft), path).ok, text);
      }
    });
  }

  for (const sample of ['scenarios', 'writes']) {
    const files = filesOf(sample);
    const scenarios = files.filter(({ path }) => path.includes('.scenario.'));
    for (const [{ path }, language] of eachValueOnce(scenarios, languages))
      it(`samples/${sample}/${path}${language !== 'en' ? ' @all' : ''}`, () =>
        assertMarksFit(files, { scenario: path }, language));
  }

  it('holds for random clusters', () => {
    fc.assert(
      fc.property(questions, fc.constantFrom(...languages), ({ files, fail }, language) =>
        assertMarksFit(files, { fail }, language),
      ),
      runs(20),
    );
  });
});
