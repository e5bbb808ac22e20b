/** This module builds the row of lenses above the first line of a cluster: its verdict and its commands. */

import { sanitizeLine, translate } from '#core/base';
import { layerKeyIn, placeIn } from '#core/editor';
import type { Cluster } from '#core/input';
import { describeCluster, shortened } from '#core/model';
import { openIn } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { rangeIn } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { missingPlanKeys } from '../requests/plan-questions';
import { languageOf, type Session } from '../session';
import { hasVerdict, overlaysOfDocument } from '../work/document-clusters';
import { type LensText, maxNameColumns } from './lens-line';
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
  const overlaysLens = (index: number): LensText[] =>
    overlaysOfDocument(analysis, path, index).length === 0
      ? []
      : [{ data: { uri, cluster: index, isOfOverlays: true }, columns: verdictColumns }];
  if (reading.clusters.length === 0) return [{ lines: { first: 0, last: 0 }, lenses: overlaysLens(0) }];
  return verdictLines(reading, path).flatMap(({ cluster, index, line }): LensRow[] => {
    const plan = analysis.plans.get(cluster);
    const canBeModelled = openIn(analysis, cluster).ok;
    const workload = canBeModelled ? describeCluster(cluster, plan).demand.subject.workload : undefined;
    const verdictSlots: readonly VerdictSlot[] =
      workload?.knowsData || workload?.knowsQueries ? ['worst', 'other'] : ['alone'];
    const columns = verdictColumns / verdictSlots.length;
    const ofOverlays = overlaysLens(index);
    // A base is not deployed, so the verdicts of its overlays take the place of its own.
    const verdicts =
      cluster.isBase && ofOverlays.length > 0
        ? ofOverlays
        : verdictSlots.map((slot) => ({ data: { uri, cluster: index, half: slot }, columns }));
    const lacksFacts = index === 0 && missingPlanKeys(session, document, reading).length > 0;
    // Nothing else in a kustomization tells its clusters apart.
    const isNamed = cluster.overlay?.path === path && reading.clusters.length > 1;
    const name = isNamed
      ? [
          commandLens(
            [shortened(sanitizeLine(cluster.name), maxNameColumns)],
            commands.showReport,
            'overview',
          ),
        ]
      : [];
    const others = [
      commandLens([translate(messages.simulate, language)], commands.simulateFailure),
      ...(lacksFacts ? [commandLens(sizeTitles, commands.sizeCluster)] : []),
      // Each verdict opens the report too, so the line gets no fifth lens.
      ...(isNamed || (lacksFacts && verdicts.length > 1)
        ? []
        : [commandLens([translate(messages.openReport, language)], commands.showReport, 'overview')]),
    ];
    const lines = { first: line, last: cluster.overlay ? document.lastLine : line };
    const row = { lines, lenses: [...name, ...verdicts, ...others] };
    return cluster.isBase || ofOverlays.length === 0
      ? [row]
      : [row, { lines: { first: line, last: document.lastLine }, lenses: ofOverlays }];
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
export function verdictLines({ clusters, analysis }: DocumentAnalysis, path: string): VerdictLine[] {
  const startLines = clusters.flatMap((cluster, index) => {
    const { sections, place, overlay } = cluster;
    const section = sections.find(({ key }) => placeIn(path, key, analysis));
    // A kustomization or a patch need not name a section.
    const isPatching = overlay !== undefined && !overlay.bases.includes(path);
    if ((section === undefined && !isPatching) || !hasVerdict(cluster)) return [];
    const [start] = [layerKeyIn(path, cluster, analysis), place, section?.place].flatMap(
      (at) => (at && rangeIn(path, at, analysis)?.start) ?? [],
    );
    return [{ cluster, index, line: start?.line ?? 0 }];
  });
  return startLines.map((start) => (start.index === 0 ? { ...start, line: 0 } : start));
}
