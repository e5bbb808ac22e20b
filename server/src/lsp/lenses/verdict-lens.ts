import type { CancellationToken } from 'vscode-languageserver';
import { width } from '#core/model';
import type { ReportTab } from '../../protocol/requests';
import { sendStatus } from '../diagnostics/status';
import type { OpenDocument } from '../documents/document';
import { answerAtRest } from '../idle-answer';
import type { Session } from '../session';
import type { Verdict } from '../work/verdict';
import { fitTitle } from './lens-line';

/** Which of the verdict's lenses this is: the only one, or one of two that share their room. */
export type Half = 'alone' | 'worst' | 'other';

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

/** Returns the title and the tab of one lens. `room` is in columns, for each lens. The worst news chooses its words first. */
export function fitVerdict(verdict: Verdict, half: Half, room: number): { title: string; tab: ReportTab } {
  // While a plan is typed, a lens may outlive the workload that it was made for.
  const { titles, tab, other = { titles: ['…'], tab } } = verdict;
  if (half === 'alone') return { title: fitTitle(titles, room), tab };
  const title = fitTitle(titles, 2 * room - width(other.titles.at(-1) ?? ''));
  return half === 'worst'
    ? { title, tab }
    : { title: fitTitle(other.titles, 2 * room - width(title)), tab: other.tab };
}
