import type { CancellationToken } from 'vscode-languageserver';
import type { LossVerdict, LossVerdictParams } from '../../protocol/loss-verdict';
import { languageOf, type Session } from '../session';

/** Answers `regionwise/lossVerdict` with the headline of a crash, which is known before the simulation finishes. */
export async function lossVerdict(
  session: Session,
  { uri, ...run }: LossVerdictParams,
  token: CancellationToken,
): Promise<LossVerdict | null> {
  const document = session.documents.get(uri);
  if (document === undefined || session.documents.read(document).broken) return null;
  const asked = { ...run, path: document.path, language: languageOf(session, uri) };
  return (await session.longWork.do({ work: 'lossVerdict', asked, document, token })) ?? null;
}
