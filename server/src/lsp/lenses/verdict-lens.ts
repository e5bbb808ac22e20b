import type { CancellationToken } from 'vscode-languageserver';
import { width } from '#core/model';
import type { ReportPlace } from '../../protocol/report-place';
import { sendStatus } from '../diagnostics/status';
import type { OpenDocument } from '../documents/document';
import { answerEarly, answerWhenIdle, typingPause } from '../idle-answer';
import type { Session } from '../session';
import type { ClusterVerdict } from '../work/verdict';
import { fitTitle } from './lens-line';

/**
 * Says which verdict a lens shows. A cluster has either one verdict lens (`alone`), or one for survival and one for
 * capacity. Of those two, `worst` has the worse verdict and `other` has the remaining one.
 */
export type VerdictSlot = 'alone' | 'worst' | 'other';

/** The wait for the final verdict once typing has paused. A cached simulation arrives within it, so no lens flickers. */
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
): Promise<ClusterVerdict | undefined> {
  const { client, connection, documents, host, log } = session;
  const preliminary = await answerEarly(session, document, 'verdict', { cluster: clusterIndex }, token);
  if (preliminary === undefined) return undefined;
  const ask = preliminary.isPending ? answerEarly : answerWhenIdle;
  const finalPromise = ask(session, document, 'survival', { cluster: clusterIndex }, token);
  const timeout = async () => {
    await typingPause(session);
    return new Promise<undefined>((end) => host.after(graceMs, () => end(undefined)));
  };
  const timeouts = preliminary.isPending && client.refreshesCodeLenses ? [timeout()] : [];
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
 * The columns of the worse of two verdicts, and of both together. The commands after them may be cut off beside the
 * report, which offers the same.
 */
const pairColumns = { worst: 43, both: 55 };

/**
 * Returns the title of one lens, and the place of the report that the lens opens. Each verdict has several titles, from
 * long to short. If there are two lenses, the worse verdict chooses first. `room` is the width of a lens that is alone.
 */
export function fitVerdict(
  verdict: ClusterVerdict,
  slot: VerdictSlot,
  room: number,
): { title: string; place: ReportPlace } {
  // `other` may be missing, because the user may have removed the workload since the lens was created.
  const { titles, tab, topic = tab, other } = verdict;
  const title = fitTitle(titles, slot === 'alone' ? room : pairColumns.worst);
  if (slot !== 'other') return { title, place: topic };
  return {
    title: fitTitle(other?.titles ?? ['…'], pairColumns.both - width(title)),
    place: other?.topic ?? other?.tab ?? tab,
  };
}
