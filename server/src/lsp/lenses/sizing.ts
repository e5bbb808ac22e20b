import type { Language } from '#core/base';
import type { Analysis } from '#core/check';
import { type SizeRow, sizeLenses } from '#core/editor';
import { type Cluster, isDescribedIn, isIn } from '#core/input';
import { statusMarks } from '#core/model';
import { unanswerable, unreadFiles } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { lastAnswer, refreshLensesWith } from '../idle-answer';
import { languageOf, type Session } from '../session';
import { type LensRow, linesBetween } from './lens-rows';

/** Returns the row of each section. Its first lens carries the note for the section's line. A click opens the tab *Capacity*. */
export function sizingRows(session: Session, document: OpenDocument, reading: Reading): LensRow[] {
  const { uri, path } = document;
  const { analysis, lines } = reading;
  const command = { command: commands.showReport, arguments: [uri, 'capacity'] };
  const clusters = sizedIn(analysis, path);
  if (clusters.some((cluster) => analysis.plans.has(cluster)))
    refreshLensesWith(session, document, 'safeCounts', {});
  return clusters.flatMap((cluster) => {
    // While the plan has a syntax error, the rows stay in place but show no ticks.
    const mark = statusMarks[unreadFiles(cluster, analysis).length === 0 ? 'ok' : 'unknown'];
    return sizeRows(analysis, cluster, document, languageOf(session, uri)).map(
      ({ section, figures, note }) => ({
        lines: linesBetween(toRange(section.key, lines), toRange(section.place, lines)),
        lenses: figures.map(({ titles }, at) => ({
          titles: titles.map((title) => title.replace(statusMarks.ok, mark)),
          command,
          ...(at === 0 && note && { note: { ...note, linesAbove: 0 } }),
        })),
      }),
    );
  });
}

/** Returns the clusters that have sections in a file. A TidbMonitor may be in a separate file. */
export function sizedIn({ clusters }: Analysis, path: string): Cluster[] {
  return clusters.filter(
    (cluster) =>
      isDescribedIn(cluster, path) ||
      cluster.kubernetes?.prometheus?.some(({ section }) => isIn(section.key, path)),
  );
}

/**
 * Returns the sizing rows of the sections in a file, or none for a template. They take only milliseconds, so they are
 * computed on this thread. Only the safe counts come from the worker.
 */
export function sizeRows(
  analysis: Analysis,
  cluster: Cluster,
  document: OpenDocument,
  language: Language,
): SizeRow[] {
  if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) return [];
  const safeCounts = new Map(Object.entries(lastAnswer(document, 'safeCounts', {}) ?? {})).get(cluster.name);
  return sizeLenses(cluster, analysis.plans.get(cluster), language, analysis.today, safeCounts).filter(
    ({ section }) => isIn(section.key, document.path),
  );
}
