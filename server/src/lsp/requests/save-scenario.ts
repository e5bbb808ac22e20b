import type { CancellationToken } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { failureDraft } from '#core/generate';
import { clusterId } from '#core/input';
import type { SimulateResult } from '#core/model';
import type { Run } from '../../protocol/requests';
import { failedParts, failsParts } from '../../protocol/run-name';
import type { SaveScenarioAnswer, SaveScenarioParams } from '../../protocol/save-scenario';
import { languageOf, type Session } from '../session';
import { freeScenarioName } from './new-scenario';

const messages = {
  unsaved: tr('A scenario names the file of its topology. Save the topology first.'),
  nothingDown: tr('Nothing is down. Click a part of the drawing first.'),
  notFirst: tr('A scenario runs on the first cluster of a file. Move this cluster to a file of its own.'),
};

/**
 * The duration of the failure in a saved scenario, if the cluster would not recover by itself. A scenario passes only
 * if service returns, so in that case the failed nodes are brought back after this time.
 */
const outageMs = 3_600_000;

/** Answers `regionwise/saveScenario` with a scenario that repeats a failure and expects its outcome. Null if cancelled. */
export async function saveScenario(
  session: Session,
  { uri, run: shown }: SaveScenarioParams,
  token: CancellationToken,
): Promise<SaveScenarioAnswer | null> {
  const language = languageOf(session, uri);
  // A scenario cannot choose PD's leader, so its limits must hold without that choice.
  const { pdLeader: _, ...run } = shown;
  const document = session.documents.get(uri);
  if (document === undefined || uri.startsWith('untitled:'))
    return { problem: translate(messages.unsaved, language) };
  if (!failsParts(run)) return { problem: translate(messages.nothingDown, language) };
  const { path } = document;
  const firstCluster = session.documents.read(document).clusters.find(({ fragment }) => !fragment);

  const simulate = async (runToSimulate: Run): Promise<SimulateResult | { problem: string } | null> => {
    const jobParams = { ...runToSimulate, path, language };
    const answer = await session.jobRunner.run({ job: 'failure', params: jobParams, document, token });
    if (answer === undefined || 'problem' in answer) return answer ?? null;
    const ranOnFirstCluster = firstCluster !== undefined && answer.cluster === clusterId(firstCluster);
    // `played` is the simulation's result as JSON text.
    return ranOnFirstCluster
      ? JSON.parse(answer.played)
      : { problem: translate(messages.notFirst, language) };
  };
  const originalResult = await simulate(run);
  if (originalResult === null || 'problem' in originalResult) return originalResult;
  const isHealAdded = run.healsMs === undefined && !endsInService(originalResult);
  const result = isHealAdded ? await simulate({ ...run, healsMs: outageMs }) : originalResult;
  if (result === null || 'problem' in result) return result;

  const failure = { parts: failedParts(run), how: run.how, writes: run.writes, isHealAdded, result };
  const { name, text } = failureDraft(failure, path.slice(path.lastIndexOf('/') + 1), language);
  return { name: freeScenarioName(name, await session.folderListings.fileNamesBeside(uri)), text };
}

/** Returns true if, at the end of a simulation, clients have recovered and no data is unavailable. */
function endsInService({ client, unavailable }: SimulateResult): boolean {
  return client.recoveredMs !== null && (unavailable.at(-1)?.share ?? 0) === 0;
}
