/** Builds the sizing lenses. Each section of a topology, such as `tikv_servers`, gets one row of them. */

import type { Language } from '#core/base';
import type { Analysis } from '#core/check';
import { hasSlowHoldings, type SizeRow, sizeLenses } from '#core/editor';
import { type Cluster, clusterId, isDescribedIn, isIn, sizeKeys } from '#core/input';
import { statusMarks } from '#core/model';
import { unanswerable, unreadFiles } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { lastAnswer, refreshLensesWith } from '../idle-answer';
import { languageOf, type Session } from '../session';
import { type LensRow, linesBetween } from './lens-rows';

/**
 * Returns the row of each section. A click asks for the value that a lens assumes, or else opens the report's tab
 * *Capacity*. The first lens of a row also carries the section's warning (`note`), which the client draws after the
 * section's key.
 */
export function sizingLensRows(session: Session, document: OpenDocument, reading: Reading): LensRow[] {
  // The text that could be read may lack nodes, so its sizes would be wrong.
  if (reading.hasSyntaxError) return [];
  const { uri, path } = document;
  const { analysis, lines } = reading;
  const command = { command: commands.showReport, arguments: [uri, 'capacity'] };
  const clusters = clustersWithSectionsIn(analysis, path);
  // A slow verdict on the order of TiKV comes from the worker.
  if (clusters.some((cluster) => analysis.plans.has(cluster) || cluster.running !== undefined))
    refreshLensesWith(session, document, 'acceptedOrders', {});
  if (clusters.some((cluster) => analysis.plans.has(cluster)))
    refreshLensesWith(session, document, 'savings', {});
  if (clusters.some(hasSlowHoldings)) refreshLensesWith(session, document, 'holdings', {});
  return clusters.flatMap((cluster) => {
    // While the plan or a dump cannot be read, the rows stay in place but show `?` instead of ticks.
    const mark = statusMarks[unreadFiles(cluster, analysis).length === 0 ? 'ok' : 'unknown'];
    return sectionFigures(analysis, cluster, document, languageOf(session, uri)).map(
      ({ section, figures, note }) => ({
        lines: linesBetween(toRange(section.key, lines), toRange(section.place, lines)),
        lenses: figures.map(({ titles, about, asks, tooltip }, index) => ({
          titles: titles.map((title) => title.replace(statusMarks.ok, mark)),
          command: {
            ...(asks === undefined
              ? command
              : { command: commands.sizeCluster, arguments: askArguments(uri, asks, cluster) }),
            ...(tooltip && { tooltip }),
          },
          // The end of this lens may be cut off, so that the lens before it keeps the room for its assumption.
          ...((about === 'memory' || about === 'fill') && { isSpare: true as const }),
          ...(index === 0 && note && { note: { ...note, linesAbove: 0 } }),
        })),
      }),
    );
  });
}

/** Returns the arguments of the command that asks for a key. The data is asked in the form, which offers its measures. */
export function askArguments(uri: string, key: string, cluster: Cluster): string[] {
  return [uri, key, clusterId(cluster), ...(sizeKeys.includes(key) ? [] : ['alone'])];
}

/** Returns the clusters that have sections in a file. A TidbMonitor may be in a separate file. */
export function clustersWithSectionsIn({ clusters }: Analysis, path: string): Cluster[] {
  return clusters.filter(
    (cluster) =>
      isDescribedIn(cluster, path) ||
      cluster.kubernetes?.prometheus?.some(({ section }) => isIn(section.key, path)),
  );
}

/**
 * Returns the sizing figures of the sections in a file, or none for a cluster that cannot be modelled. They take only
 * milliseconds, so they are computed here. Only a slow verdict on the order of TiKV, a saving, and what a very large
 * cluster holds come from the worker thread's last answer.
 */
export function sectionFigures(
  analysis: Analysis,
  cluster: Cluster,
  document: OpenDocument,
  language: Language,
): SizeRow[] {
  if (cluster.fragment || unanswerable(cluster, analysis) !== undefined) return [];
  const acceptedOrders = new Map(Object.entries(lastAnswer(document, 'acceptedOrders', {}) ?? {})).get(
    cluster.name,
  );
  const holdings = new Map(Object.entries(lastAnswer(document, 'holdings', {}) ?? {})).get(
    clusterId(cluster),
  );
  const found = new Map(Object.entries(lastAnswer(document, 'savings', {}) ?? {})).get(clusterId(cluster));
  return sizeLenses(
    cluster,
    analysis.plans.get(cluster),
    language,
    analysis.today,
    acceptedOrders ?? [],
    hasSlowHoldings(cluster) ? (holdings ?? []) : undefined,
    found?.instanceCount === cluster.instances.length ? found.saving : undefined,
  ).filter(({ section }) => isIn(section.key, document.path));
}
