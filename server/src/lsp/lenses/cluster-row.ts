/** This module builds the lenses on the first line of a cluster: its verdict, its actions and its cost. */
import { translate } from '#core/base';
import { costLens } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { describeCluster } from '#core/model';
import { unanswerable } from '#core/workspace';
import { commands, type ReportPlace } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { messages } from '../messages';
import { missingKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import type { LensText } from './lens-line';
import type { LensRow } from './lens-rows';
import type { VerdictSlot } from './verdict-lens';

/** The columns reserved for each verdict lens, whatever other lenses share the line. */
const verdictColumns = { alone: 30, paired: 22 };

/**
 * Returns the first row of each cluster. `codeLens/resolve` fills in the verdict's titles later. A cluster with a
 * workload has two verdict lenses, one for survival and one for capacity.
 */
export function clusterRows(session: Session, document: OpenDocument, reading: Reading): LensRow[] {
  const { uri, path } = document;
  const { analysis } = reading;
  const language = languageOf(session, uri);
  const lens = (titles: readonly string[], command: string, ...more: string[]): LensText => ({
    titles,
    command: { command, arguments: [uri, ...more] },
  });
  const spare = (title: string, place: ReportPlace) => ({
    ...lens([title], commands.showReport, place),
    isSpare: true as const,
  });
  const sizeTitles = [messages.sizeCluster, messages.size].map((words) => translate(words, language));
  return verdictLines(reading, path).map(({ cluster, index, line }) => {
    const plan = analysis.plans.get(cluster);
    const isAnswered = unanswerable(cluster, analysis) === undefined;
    const cost = isAnswered ? costLens(cluster, plan, language) : undefined;
    const workload = isAnswered ? describeCluster(cluster, plan).demand.subject.workload : undefined;
    const halves: readonly VerdictSlot[] =
      workload?.knowsData || workload?.knowsQueries ? ['worst', 'other'] : ['alone'];
    const columns = halves.length === 1 ? verdictColumns.alone : verdictColumns.paired;
    const lacksFacts = index === 0 && missingKeys(session, document, reading).length > 0;
    return {
      lines: { first: line, last: line },
      lenses: [
        ...halves.map((half) => ({ data: { uri, cluster: index, half }, columns })),
        lens([translate(messages.simulate, language)], commands.simulateFailure),
        ...(lacksFacts ? [lens(sizeTitles, commands.sizeCluster)] : []),
        spare(translate(messages.openReport, language), 'overview'),
        ...(cost === undefined ? [] : [spare(cost, 'bill')]),
      ],
    };
  });
}

export interface VerdictLine {
  readonly cluster: Cluster;
  /** The index of the cluster among the document's clusters. */
  readonly index: number;
  readonly line: number;
}

/** Returns the verdict's line for each cluster with stores: line 0 for a file's first cluster, or else where it begins. */
export function verdictLines({ clusters, lines }: Reading, path: string): VerdictLine[] {
  const begins = clusters.flatMap((cluster, index) => {
    const { fragment, sections, place } = cluster;
    const own = sections.find(({ key }) => isIn(key, path));
    if (fragment || own === undefined || !sections.some(({ role }) => role === 'tikv')) return [];
    return [{ cluster, index, line: toRange(isIn(place, path) ? place : own.place, lines).start.line }];
  });
  return begins.map((one) => (one.index === 0 ? { ...one, line: 0 } : one));
}
