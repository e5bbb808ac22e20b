import type { CancellationToken } from 'vscode-languageserver';
import { width } from '#core/model';
import type { ReportTab } from '../../protocol/requests';
import { sendStatus } from '../diagnostics/status';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import type { Session } from '../session';
import type { Verdict } from '../work/verdict';
import { fitTitle } from './lens-line';

/**
 * Says which verdict a lens shows. A cluster has either one verdict lens (`alone`), or one for survival and one for
 * capacity. Of those two, `worst` has the worse verdict and `other` has the remaining one.
 */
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
  clusterIndex: number,
  token: CancellationToken,
): Promise<Verdict | undefined> {
  const { client, connection, documents, host, log } = session;
  const preliminary = await answerWhenIdle(session, document, 'verdict', { cluster: clusterIndex }, token);
  if (preliminary === undefined) return undefined;
  const finalPromise = answerWhenIdle(session, document, 'survival', { cluster: clusterIndex }, token);
  const timeouts = client.refreshesCodeLenses
    ? [new Promise<undefined>((end) => host.after(graceMs, () => end(undefined)))]
    : [];
  // `isPending` means that the verdict still lacks a simulation.
  const displayed =
    (preliminary.isPending && (await Promise.race([finalPromise, ...timeouts]))) || preliminary;
  finalPromise
    .then(async (finalVerdict) => {
      if (finalVerdict === undefined || !documents.has(document)) return;
      sendStatus(session, document);
      if (displayed.isPending && finalVerdict.titles[0] !== displayed.titles[0])
        await connection.sendRequest('workspace/codeLens/refresh');
    })
    .catch((error: unknown) => log.report('survival', error));
  return displayed;
}

/**
 * Returns the title of one lens, and the tab of the report that the lens opens. Each verdict has several titles, from
 * long to short. If there are two lenses, they share their width, and the worse verdict chooses first: it takes its
 * longest title that still leaves room for a title of the other verdict.
 */
export function fitVerdict(
  verdict: Verdict,
  slot: VerdictSlot,
  columnsPerLens: number,
): { title: string; tab: ReportTab } {
  // `other` may be missing, because the user may have removed the workload since the lens was created.
  const { titles, tab, other = { titles: ['…'], tab } } = verdict;
  if (slot === 'alone') return { title: fitTitle(titles, columnsPerLens), tab };
  const title = fitTitle(titles, 2 * columnsPerLens - width(other.titles.at(-1) ?? ''));
  return slot === 'worst'
    ? { title, tab }
    : { title: fitTitle(other.titles, 2 * columnsPerLens - width(title)), tab: other.tab };
}
