import type { Language } from '#core/base';
import type { Analysis } from '#core/check';
import { type SizeLens, sizeLenses } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { languageOf, type Session } from '../session';
import { type LensRow, linesBetween } from './lens-rows';

/** Above each section its count, disk and memory. A click opens the tab *Capacity*. */
export function sizingRows(session: Session, { uri, path }: OpenDocument, reading: Reading): LensRow[] {
  const { analysis, clusters, lines } = reading;
  const command = { command: commands.showReport, arguments: [uri, 'capacity'] };
  return clusters
    .flatMap((cluster) => sizeSections(analysis, cluster, path, languageOf(session, uri)))
    .map(({ section, titles }) => ({
      lines: linesBetween(toRange(section.key, lines), toRange(section.place, lines)),
      lenses: [{ titles, command }],
    }));
}

/**
 * What the sections of a cluster that stand in a file hold and need; nothing of a template. It takes some milliseconds for a thousand instances, so that
 * it can be made with the lenses.
 */
export function sizeSections(
  analysis: Analysis,
  cluster: Cluster,
  path: string,
  language: Language,
): SizeLens[] {
  if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) return [];
  return sizeLenses(cluster, analysis.plans.get(cluster), language).filter(({ section }) =>
    isIn(section.key, path),
  );
}
