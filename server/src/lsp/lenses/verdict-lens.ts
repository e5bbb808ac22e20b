import type { CancellationToken } from 'vscode-languageserver';
import { sendStatus } from '../diagnostics/status';
import type { OpenDocument } from '../documents/document';
import { answerAtRest } from '../idle-answer';
import type { Session } from '../session';
import type { Verdict } from '../work/verdict';

/** A simulation that the worker remembers is back within this time, so the lens does not flicker. */
const graceMs = 20;

/**
 * Returns the verdict for the first lens of a cluster. Where it needs a simulation, the lens first shows what is known
 * without one, and the client is told to ask again. A client that cannot be told waits.
 */
export async function lensVerdict(
  session: Session,
  document: OpenDocument,
  cluster: number,
  token: CancellationToken,
): Promise<Verdict | undefined> {
  const { client, connection, documents, host, log } = session;
  const first = await answerAtRest(session, document, 'verdict', { cluster }, token);
  if (first === undefined) return undefined;
  const final = answerAtRest(session, document, 'survival', { cluster }, token);
  const grace = client.refreshesCodeLenses
    ? [new Promise<undefined>((end) => host.after(graceMs, () => end(undefined)))]
    : [];
  const shown = (first.isPending && (await Promise.race([final, ...grace]))) || first;
  final
    .then(async (found) => {
      if (found === undefined || !documents.has(document)) return;
      sendStatus(session, document);
      if (shown.isPending && found.titles[0] !== shown.titles[0])
        await connection.sendRequest('workspace/codeLens/refresh');
    })
    .catch((fault: unknown) => log.report('survival', fault));
  return shown;
}
