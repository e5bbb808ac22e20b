import assert from 'node:assert/strict';
import type { Analysis } from '#core/check';
import { jobs } from '#server/lsp/work/jobs';
import { WorkerProgram } from '#server/lsp/work/program';
import { threeZones } from '../../../../core/test/three-zones';

describe('the analyses that the worker keeps', () => {
  const topology = threeZones('version: v8.5.0');
  // Each document sends its own file first.
  const sent = {
    topology,
    plan: [...topology].reverse(),
    edited: topology.map((file) => ({ ...file, text: `# A comment\n${file.text}` })),
  };
  const { slowRules } = jobs;
  afterEach(() => Object.assign(jobs, { slowRules }));

  // Each number is the first job that got the same analysis.
  for (const [documents, expected] of [
    [['topology', 'topology'], '0 0'],
    [['topology', 'plan', 'topology', 'plan'], '0 1 0 1'],
    [['topology', 'edited', 'topology'], '0 1 2'],
    [['topology', 'plan', 'edited', 'plan', 'topology'], '0 1 2 3 4'],
  ] as const)
    it(`are ${expected} for the jobs of ${documents.join(', ')}`, () => {
      const seen: Analysis[] = [];
      jobs.slowRules = (analysis, params) => {
        seen.push(analysis);
        return slowRules(analysis, params);
      };
      const program = new WorkerProgram({ defer: setImmediate, nowMs: () => 0 }, () => {});
      const params = { path: 'topology.yaml', language: 'en', knownKey: undefined } as const;
      for (const [id, document] of documents.entries())
        program.handleMessage({ id, job: 'slowRules', params, files: sent[document], today: '2027-01-01' });
      assert.equal(seen.map((analysis) => seen.indexOf(analysis)).join(' '), expected);
    });
});
