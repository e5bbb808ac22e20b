import type { CancellationToken } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { failureDraft } from '#core/generate';
import { clusterId } from '#core/input';
import type { SimulateResult } from '#core/model';
import type { Run } from '../../protocol/requests';
import { failedParts, takesDown } from '../../protocol/run-name';
import type { SaveScenarioAnswer, SaveScenarioParams } from '../../protocol/save-scenario';
import { languageOf, type Session } from '../session';
import { freeName } from './new-scenario';

const messages = {
  unsaved: tr('A scenario names the file of its topology. Save the topology first.'),
  nothingDown: tr('Nothing is down. Click a part of the drawing first.'),
  notFirst: tr('A scenario runs on the first cluster of a file. Move this cluster to a file of its own.'),
};

/** A scenario passes only if service returns. If it would not, the saved scenario restores the parts after this time. */
const outageMs = 3_600_000;

/** Answers `regionwise/saveScenario` with a scenario that repeats a failure and expects its outcome. Null if cancelled. */
export async function saveScenario(
  session: Session,
  { uri, run }: SaveScenarioParams,
  token: CancellationToken,
): Promise<SaveScenarioAnswer | null> {
  const language = languageOf(session, uri);
  const document = session.documents.get(uri);
  if (document === undefined || uri.startsWith('untitled:'))
    return { problem: translate(messages.unsaved, language) };
  if (!takesDown(run)) return { problem: translate(messages.nothingDown, language) };
  const { path } = document;
  const first = session.documents.read(document).clusters.find(({ fragment }) => !fragment);

  const simulate = async (what: Run): Promise<SimulateResult | { problem: string } | null> => {
    const asked = { ...what, path, language };
    const answer = await session.longWork.do({ work: 'failure', asked, document, token });
    if (answer === undefined || 'problem' in answer) return answer ?? null;
    const isFirst = first !== undefined && answer.cluster === clusterId(first);
    return isFirst ? JSON.parse(answer.played) : { problem: translate(messages.notFirst, language) };
  };
  const shown = await simulate(run);
  if (shown === null || 'problem' in shown) return shown;
  const isHealAdded = run.healsMs === undefined && !serves(shown);
  const result = isHealAdded ? await simulate({ ...run, healsMs: outageMs }) : shown;
  if (result === null || 'problem' in result) return result;

  const failure = { parts: failedParts(run), how: run.how, writes: run.writes, isHealAdded, result };
  const { name, text } = failureDraft(failure, path.slice(path.lastIndexOf('/') + 1), language);
  return { name: freeName(name, await session.folders.namesBeside(uri)), text };
}

function serves({ client, unavailable }: SimulateResult): boolean {
  return client.recoveredMs !== null && (unavailable.at(-1)?.share ?? 0) === 0;
}
