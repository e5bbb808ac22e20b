/** The lenses on the first line of a cluster: its verdict, its cost, and what can be done with it. */
import { translate } from '#core/base';
import { costLens } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { unanswerable } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { messages } from '../messages';
import { missingKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import type { LensText } from './lens-line';
import type { LensRow } from './lens-rows';

/** Columns that are kept for the verdict, whatever else stands on its line. */
const verdictColumns = 30;

/** The verdict has no text yet: `codeLens/resolve` gives it. */
export function clusterRows(session: Session, document: OpenDocument, reading: Reading): LensRow[] {
  const { uri, path } = document;
  const { analysis } = reading;
  const language = languageOf(session, uri);
  const lens = (titles: readonly string[], command: string, ...more: string[]): LensText => ({
    titles,
    command: { command, arguments: [uri, ...more] },
  });
  return verdictLines(reading, path).map(({ cluster, index, line }) => {
    const cost = unanswerable(cluster, analysis)
      ? undefined
      : costLens(cluster, analysis.plans.get(cluster), language);
    const lacksFacts = index === 0 && missingKeys(session, document, reading).length > 0;
    return {
      lines: { first: line, last: line },
      lenses: [
        { data: { uri, cluster: index }, columns: verdictColumns },
        ...(cost === undefined ? [] : [lens(cost, commands.showReport, 'capacity')]),
        lens([translate(messages.simulate, language)], commands.simulateFailure),
        // The line has no room for both, and the verdict opens the report too.
        lacksFacts
          ? lens(
              [translate(messages.sizeCluster, language), translate(messages.size, language)],
              commands.sizeCluster,
            )
          : lens([translate(messages.openReport, language)], commands.showReport, 'overview'),
      ],
    };
  });
}

export interface VerdictLine {
  readonly cluster: Cluster;
  /** Of the clusters of the document, from 0. */
  readonly index: number;
  readonly line: number;
}

/** Where each cluster with stores has its verdict: the first of a file on its first line, the others where they begin. */
export function verdictLines({ clusters, lines }: Reading, path: string): VerdictLine[] {
  const begins = clusters.flatMap((cluster, index) => {
    const { fragment, sections, place } = cluster;
    const own = sections.find(({ key }) => isIn(key, path));
    if (fragment || own === undefined || !sections.some(({ role }) => role === 'tikv')) return [];
    return [{ cluster, index, line: toRange(isIn(place, path) ? place : own.place, lines).start.line }];
  });
  return begins.map((one) => (one.index === 0 ? { ...one, line: 0 } : one));
}
