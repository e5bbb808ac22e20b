import type { CancellationToken } from 'vscode-languageserver';
import type { LossVerdict, LossVerdictParams } from '../../protocol/loss-verdict';
import { languageOf, type Session } from '../session';

/**
 * Answers `regionwise/lossVerdict` with the headline of the verdict on a crash. The headline needs no simulation, so
 * it arrives before the simulation's result.
 */
export async function lossVerdict(
  session: Session,
  { uri, ...failure }: LossVerdictParams,
  token: CancellationToken,
): Promise<LossVerdict | null> {
  const document = session.documents.get(uri);
  if (document === undefined || session.documents.read(document).hasSyntaxError) return null;
  const jobParams = { ...failure, path: document.path, language: languageOf(session, uri) };
  return (await session.jobRunner.run({ job: 'lossVerdict', params: jobParams, document, token })) ?? null;
}
