import type { CancellationToken } from 'vscode-languageserver';
import { width } from '#core/model';
import type { ReportTab } from '../../protocol/requests';
import { sendStatus } from '../diagnostics/status';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import type { Session } from '../session';
import type { Verdict } from '../work/verdict';
import { fitTitle } from './lens-line';

/** Identifies a verdict lens: the only one, or the worse or the other of two lenses that share their width. */
export type VerdictSlot = 'alone' | 'worst' | 'other';

/** The time to wait for the final verdict. A cached simulation arrives within this time, so the lens does not flicker. */
const graceMs = 20;

/**
 * Returns the verdict for the first lens of a cluster. If it needs a simulation, returns a preliminary verdict and
 * refreshes the lenses later. For a client that cannot refresh lenses, waits for the final verdict.
 */
export async function lensVerdict(
  session: Session,
  document: OpenDocument,
  cluster: number,
  token: CancellationToken,
): Promise<Verdict | undefined> {
  const { client, connection, documents, host, log } = session;
  const first = await answerWhenIdle(session, document, 'verdict', { cluster }, token);
  if (first === undefined) return undefined;
  const final = answerWhenIdle(session, document, 'survival', { cluster }, token);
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

/**
 * Returns the title and the tab of one lens. `room` is the columns per lens. The worse verdict has priority for the
 * space.
 */
export function fitVerdict(
  verdict: Verdict,
  half: VerdictSlot,
  room: number,
): { title: string; tab: ReportTab } {
  // `other` may be missing, because the user may have removed the workload since the lens was created.
  const { titles, tab, other = { titles: ['…'], tab } } = verdict;
  if (half === 'alone') return { title: fitTitle(titles, room), tab };
  const title = fitTitle(titles, 2 * room - width(other.titles.at(-1) ?? ''));
  return half === 'worst'
    ? { title, tab }
    : { title: fitTitle(other.titles, 2 * room - width(title)), tab: other.tab };
}
