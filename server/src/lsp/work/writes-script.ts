/** A year of growth and a bulk load as scripts, for those who have no scenario file. */
import { message, type Result } from '#core/base';
import { bulkLoad, bulkLoadLines, growthLines } from '#core/generate';
import type { Description } from '#core/model';
import { type Script, scenarioScript } from '#core/simulator';
import { analyseFile } from '#core/workspace';
import type { Run } from '../../protocol/requests';
import { messages } from '../messages';

/** It is read as a scenario, so that a table, a rate or a duration is refused with the same words as in a file. */
export function writesScript(cluster: Description, run: Run): Result<Script> {
  const { operation, table, rate = bulkLoad.rate, duration = bulkLoad.duration, seed = 1 } = run;
  const lines = operation === 'growth' ? growthLines : bulkLoadLines({ table, rate, duration });
  const { read } = analyseFile('run.scenario.yaml', ['topology: topology.yaml', ...lines, ''].join('\n'));
  const made =
    read.scenario && scenarioScript(read.scenario, cluster, { targets: new Map(), lineOf: () => 0 });
  const error = [...read.findings, ...(made?.findings ?? [])].find(({ severity }) => severity === 'error');
  if (error !== undefined || made === undefined)
    return { ok: false, problem: error?.message ?? message(messages.notFound, { name: operation ?? '' }) };
  const { file: _, steps, ...script } = made.script;
  return { ok: true, result: { ...script, seed, steps: steps.map(({ line: _, ...step }) => step) } };
}
