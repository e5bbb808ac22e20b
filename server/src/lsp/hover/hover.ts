/** This module builds the hover from independent parts, each of which explains one kind of thing under the cursor. */

import type { CancellationToken, Hover, HoverParams, Position } from 'vscode-languageserver';
import { absolute, type Place, sanitize, translate } from '#core/base';
import {
  fitted,
  fourLinesPx,
  growing,
  hoverContextAt,
  hoverHeightPx,
  memoryHover,
  type Passage,
  passage,
  policySummary,
  storeRestrictions,
  topologyHover,
  variableParagraphs,
} from '#core/editor';
import { type Cluster, type FileSection, type Instance, withMonitorPods } from '#core/input';
import { openIn } from '#core/workspace';
import type { ClustersParams, SimulatedDown } from '../../protocol/clusters';
import { commands } from '../../protocol/requests';
import { commandUri } from '../command-links';
import { rangeIn, sectionKeysIn, touches } from '../convert';
import type { OpenDocument } from '../documents/document';
import { answerWhenIdle, askOnce } from '../idle-answer';
import { verdictLines } from '../lenses/cluster-row';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { clustersWithSectionsIn } from '../work/document-clusters';
import { findingHover, findingsAt, isNote, messagesHeightPx, sharesHover } from './finding';
import { asLiteralMarkdown, markupOf } from './markdown';
import { planOrScenarioHover } from './own-file';
import { settingHover } from './setting';
import { takeDownHover } from './take-down';

/**
 * A function that returns passages or whole Markdown texts for a hover, or an empty list if it does not apply. `simulated` has the
 * nodes that are down in the simulations that the editor shows.
 */
type HoverPart = (
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
  simulated: readonly SimulatedDown[],
) => (Passage | string)[] | Promise<(Passage | string)[]>;

/** The parts that are about this cluster, in display order. */
const hoverParts: readonly HoverPart[] = [
  takeDownHover,
  sizingHover,
  survivalHover,
  storeRestrictionHover,
  planOrScenarioHover,
  policyHover,
];

/** The longest time that the hover of a warning or an error waits for the cluster's figures. A later hover has them. */
const briefWaitMs = 100;

/** Answers `textDocument/hover`. A hover explains findings, settings and verdicts. */
export async function hover(
  session: Session,
  { textDocument, position, simulated = [] }: HoverParams & Pick<ClustersParams, 'simulated'>,
  token: CancellationToken,
): Promise<Hover | null> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return null;
  // Read the document before the wait, in which its text may change.
  const findings = findingsAt(session, document, position);
  const ofFindings = findingHover(session, document, findings).map(asPassage);
  const isShared = findings.every(sharesHover);
  const meaning = (isShared ? [settingHover, topologyHoverPart, variableHover] : [])
    .flatMap((part) => part(session, document, position))
    .slice(0, findings.length > 0 ? 1 : undefined);
  // A note may stay on a key for good, so it does not displace the hover of that key.
  const isBrief = !findings.every(isNote);
  const late = isBrief
    ? [new Promise<[]>((resolve) => session.host.after(briefWaitMs, () => resolve([])))]
    : [];
  const parts = await Promise.all(
    (isShared ? hoverParts : []).map((part) =>
      Promise.race([part(session, document, position, token, simulated), ...late]),
    ),
  );
  const ofCluster = parts.flat().map(asPassage);
  const isAlone = findings.length + ofCluster.length === 0;
  const passages =
    findings.length > 0 && ofCluster.length > 0
      ? [...ofFindings, ...ofCluster.map(asOptional)]
      : [...ofFindings, passage('background', ...(isAlone ? [] : ['']), ...growing(meaning)), ...ofCluster];
  const roomPx = hoverHeightPx - messagesHeightPx(session, document, findings);
  const markdown = sanitize(fitted(passages, isBrief ? Math.min(roomPx, fourLinesPx) : roomPx));
  return markdown === '' ? null : { contents: markupOf(markdown, session.client.hasPlainHovers) };
}

function asPassage(part: Passage | string): Passage {
  return typeof part === 'string' ? passage('answer', part) : part;
}

function asOptional({ purpose, forms }: Passage): Passage {
  return passage(purpose, '', ...forms.filter(Boolean));
}

/** Explains a key, host, label or version of a topology: its meaning, its effective value, and what changing it requires. */
function topologyHoverPart(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  return context === undefined ? [] : topologyHover(context, offset);
}

/** Explains the system variable that a `SET GLOBAL` sets, if the cursor is on its name. */
function variableHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  return variableParagraphs(
    analysis,
    document.path,
    document.offsetAt(position),
    languageOf(session, document.uri),
  );
}

/** Shows where a placement policy puts its replicas and which failures they survive, if the cursor is on its name. */
function policyHover(session: Session, document: OpenDocument, position: Position): Passage[] {
  const { analysis } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  const offset = document.offsetAt(position);
  const policy = file?.read.sql?.policies.find(({ at }) => {
    const { from, to } = absolute(at);
    return from <= offset && offset <= to;
  });
  if (policy === undefined) return [];
  const [heading, ...lines] = policySummary(policy, languageOf(session, document.uri));
  const lists = growing(
    lines.map((line) => `- ${line}`),
    '\n',
  );
  return heading === undefined
    ? []
    : [passage('answer', heading, ...lists.map((list) => `${heading}\n\n${list}`))];
}

/**
 * Shows the summary and the derivation of a cluster's verdict, on the line that has the verdict's lens. Shows nothing
 * if a section such as `tikv_servers` starts on that line, because the section has its own hover.
 */
async function survivalHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<Passage[]> {
  const reading = session.documents.read(document);
  const verdictLine = verdictLines(reading, document.path).find((candidate) => candidate.line === line);
  const isOnLine = ({ key }: FileSection) =>
    rangeIn(document.path, key, reading.analysis)?.start.line === line;
  if (verdictLine === undefined || verdictLine.cluster.sections.some(isOnLine)) return [];
  const survival = await answerWhenIdle(session, document, 'survival', { cluster: verdictLine.index }, token);
  return survival === undefined
    ? []
    : [...survival.passages, ...reportLink(session, document, 'failures').map(asPassage)];
}

/** Shows what keeps PD from placing copies on a store, if the cursor is on the store's host or one of its labels. */
function storeRestrictionHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis, clusters } = session.documents.read(document);
  const cursor = { start: position, end: position };
  for (const cluster of clusters) {
    const store = cluster.instances.find(
      ({ role, ...instance }) =>
        (role === 'tikv' || role === 'tiflash') &&
        hostAndLabelPlaces(instance).some((place) =>
          touches(rangeIn(document.path, place, analysis), cursor),
        ),
    );
    if (store === undefined) continue;
    const language = languageOf(session, document.uri);
    return storeRestrictions(cluster, analysis.plans.get(cluster), store, language).map(asLiteralMarkdown);
  }
  return [];
}

/** Returns the places of the host and of the keys and values of the labels. */
function hostAndLabelPlaces({ host, labels }: Pick<Instance, 'host' | 'labels'>): readonly Place[] {
  const places = labels.flatMap(({ keyAt, valueAt }) => [keyAt, valueAt]);
  return host?.at === undefined ? places : [host.at, ...places];
}

/** Explains the figures of the lenses above a line. On a memory setting, shows the memory budget of the machine. */
async function sizingHover(session: Session, document: OpenDocument, position: Position): Promise<Passage[]> {
  const ofSetting = settingPassages(session, document, position);
  const { passages = [], links = [] } = (await sectionHover(session, document, position)) ?? {};
  if (passages.length + ofSetting.length === 0) return [];
  return [
    ...passages,
    ...ofSetting,
    asPassage([...links, ...reportLink(session, document, 'capacity')].join(' · ')),
  ];
}

/** Explains the sizing figures of the sections that start on the cursor's line. */
function sectionHover(session: Session, document: OpenDocument, { line }: Position) {
  const { analysis } = session.documents.read(document);
  const hasSectionOnLine = (cluster: Cluster) =>
    sectionKeysIn(document.path, withMonitorPods(cluster), analysis).some(({ start }) => start.line === line);
  if (!clustersWithSectionsIn(analysis, document.path).some(hasSectionOnLine)) return undefined;
  const uri = session.client.followsCommandLinks ? document.uri : undefined;
  return askOnce(session, document, 'sizeHover', { line, uri });
}

/** Shows the memory budget if the cursor is on a memory setting of a cluster that can be modelled. */
function settingPassages(session: Session, document: OpenDocument, position: Position): Passage[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  if (context?.cluster === undefined || !openIn(analysis, context.cluster).ok) return [];
  return memoryHover(context, offset);
}

/** Returns a link to a tab of the report, or an empty list if the client cannot follow it. */
function reportLink(session: Session, { uri }: OpenDocument, tab: 'capacity' | 'failures'): string[] {
  if (!session.client.followsCommandLinks) return [];
  const title = tab === 'capacity' ? messages.openCapacity : messages.openFailures;
  return [`[${translate(title, languageOf(session, uri))}](${commandUri(commands.showReport, uri, tab)})`];
}
