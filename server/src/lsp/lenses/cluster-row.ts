/** This module builds the row of lenses above the first line of a cluster: its verdict and its commands. */

import { translate } from '#core/base';
import { type Cluster, isIn } from '#core/input';
import { describeCluster } from '#core/model';
import { openIn } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { missingPlanKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import { hasVerdict } from '../work/document-clusters';
import type { LensText } from './lens-line';
import type { LensRow } from './lens-rows';
import type { VerdictSlot } from './verdict-lens';

/** The columns that are reserved for the verdicts, however many lenses they have. */
const verdictColumns = 37;

/**
 * Returns the top row of lenses for each cluster. A cluster with a workload has two verdict lenses, for survival and
 * for capacity, with the worse verdict first. `codeLens/resolve` fills in their titles later.
 */
export function clusterRows(session: Session, document: OpenDocument, reading: DocumentAnalysis): LensRow[] {
  const { uri, path } = document;
  const { analysis } = reading;
  const language = languageOf(session, uri);
  const commandLens = (
    titles: readonly string[],
    command: string,
    ...extraArguments: string[]
  ): LensText => ({
    titles,
    command: { command, arguments: [uri, ...extraArguments] },
  });
  const sizeTitles = [messages.sizeCluster, messages.size].map((template) => translate(template, language));
  return verdictLines(reading, path).map(({ cluster, index, line }): LensRow => {
    const plan = analysis.plans.get(cluster);
    const canBeModelled = openIn(analysis, cluster).ok;
    const workload = canBeModelled ? describeCluster(cluster, plan).demand.subject.workload : undefined;
    const verdictSlots: readonly VerdictSlot[] =
      workload?.knowsData || workload?.knowsQueries ? ['worst', 'other'] : ['alone'];
    const columns = verdictColumns / verdictSlots.length;
    const verdicts = verdictSlots.map((slot) => ({ data: { uri, cluster: index, half: slot }, columns }));
    const lacksFacts = index === 0 && missingPlanKeys(session, document, reading).length > 0;
    const others = [
      commandLens([translate(messages.simulate, language)], commands.simulateFailure),
      ...(lacksFacts ? [commandLens(sizeTitles, commands.sizeCluster)] : []),
      // Each verdict opens the report too, so the line gets no fifth lens.
      ...(lacksFacts && verdicts.length > 1
        ? []
        : [commandLens([translate(messages.openReport, language)], commands.showReport, 'overview')]),
    ];
    return { lines: { first: line, last: line }, lenses: [...verdicts, ...others] };
  });
}

export interface VerdictLine {
  readonly cluster: Cluster;
  /** The index of the cluster among the document's clusters. */
  readonly index: number;
  readonly line: number;
}

/**
 * Returns the line of the verdict lens for each whole cluster with TiKV. It is line 0 for a file's first cluster, and
 * otherwise the line where the cluster begins.
 */
export function verdictLines({ clusters, lines }: DocumentAnalysis, path: string): VerdictLine[] {
  const startLines = clusters.flatMap((cluster, index) => {
    const { sections, place } = cluster;
    const firstSectionInFile = sections.find(({ key }) => isIn(key, path));
    if (firstSectionInFile === undefined || !hasVerdict(cluster)) return [];
    return [
      {
        cluster,
        index,
        line: toRange(isIn(place, path) ? place : firstSectionInFile.place, lines).start.line,
      },
    ];
  });
  return startLines.map((start) => (start.index === 0 ? { ...start, line: 0 } : start));
}
