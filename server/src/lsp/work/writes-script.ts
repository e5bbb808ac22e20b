/** A year of growth and a bulk load as scripts, for those who have no scenario file. */
import { message } from '#core/base/messages/message';
import type { Description } from '#core/model/description/describe';
import { analyseFile } from '#core/service/analysis/workspace';
import { bulkLoad, bulkLoadLines, growthLines } from '#core/service/starter/write-drafts';
import type { Resolved } from '#core/simulator/play/script/failure';
import { scenarioScript } from '#core/simulator/play/script/scenario';
import type { Script } from '#core/simulator/play/script/script';
import type { Run } from '../../protocol/requests';
import { texts } from '../texts';

/** It is read as a scenario, so that a table, a rate or a duration is refused with the same words as in a file. */
export function writesScript(cluster: Description, run: Run): Resolved<Script> {
  const { operation, table, rate = bulkLoad.rate, duration = bulkLoad.duration, seed = 1 } = run;
  const lines = operation === 'growth' ? growthLines : bulkLoadLines({ table, rate, duration });
  const { read } = analyseFile('run.scenario.yaml', ['topology: topology.yaml', ...lines, ''].join('\n'));
  const made =
    read.scenario && scenarioScript(read.scenario, cluster, { targets: new Map(), lineOf: () => 0 });
  const error = [...read.findings, ...(made?.findings ?? [])].find(({ severity }) => severity === 'error');
  if (error !== undefined || made === undefined)
    return { ok: false, problem: error?.message ?? message(texts.notFound, { name: operation ?? '' }) };
  const { file: _, steps, ...script } = made.script;
  return { ok: true, value: { ...script, seed, steps: steps.map(({ line: _, ...step }) => step) } };
}
