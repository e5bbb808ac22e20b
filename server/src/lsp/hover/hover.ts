import type { CancellationToken, Hover, HoverParams, Position } from 'vscode-languageserver';
import { absolute, type Place, sanitize, translate } from '#core/base';
import {
  figureParagraphs,
  hoverContextAt,
  memoryHover,
  policySummary,
  storeDoubts,
  topologyHover,
} from '#core/editor';
import { type Cluster, type Instance, isIn, type Section } from '#core/input';
import { unanswerable } from '#core/workspace';
import type { ClustersParams, SimulatedDown } from '../../protocol/clusters';
import { commands } from '../../protocol/requests';
import { forEditor } from '../../report/sentences';
import { toRange } from '../convert';
import type { OpenDocument } from '../documents/document';
import { answerAtRest } from '../idle-answer';
import { verdictLines } from '../lenses/cluster-row';
import { sizedIn, sizeRows } from '../lenses/sizing';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { findingHover } from './finding';
import { plain } from './markdown';
import { ownFileHover } from './own-file';
import { settingHover } from './setting';
import { takeDownHover } from './take-down';

/** A part of a hover: Markdown, or nothing to say here. */
type HoverPart = (
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
  simulated: readonly SimulatedDown[],
) => string[] | Promise<string[]>;

/** What may be said of a place, in the order in which it is shown. */
const parts: readonly HoverPart[] = [
  findingHover,
  takeDownHover,
  settingHover,
  topologyHoverPart,
  sizingHover,
  survivalHover,
  placeHover,
  ownFileHover,
  policyHover,
];

/** `textDocument/hover`: why a finding matters, what a setting does, how a verdict comes about. */
export async function hover(
  session: Session,
  { textDocument, position, simulated = [] }: HoverParams & Pick<ClustersParams, 'simulated'>,
  token: CancellationToken,
): Promise<Hover | null> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined) return null;
  const text = await Promise.all(parts.map((part) => part(session, document, position, token, simulated)));
  const whole = sanitize(text.flat().join('\n\n---\n\n'));
  // Another editor has started the server as `regionwise lsp`, so its user has the command.
  const value = session.client.runsCommands ? forEditor(whole) : whole;
  return value === '' ? null : { contents: { kind: 'markdown', value } };
}

/** On a key, a host, a label or a version of a topology: what it means, what holds, what a change takes. */
function topologyHoverPart(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  const paragraphs = context === undefined ? [] : topologyHover(context, offset);
  return paragraphs.length === 0 ? [] : [paragraphs.join('\n\n')];
}

/** On the name of a policy: where its replicas will be, and what they survive. */
function policyHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  const offset = document.offsetAt(position);
  const policy = file?.read.sql?.policies.find(({ at }) => {
    const { from, to } = absolute(at);
    return from <= offset && offset <= to;
  });
  if (policy === undefined) return [];
  const [head, ...lines] = policySummary(policy, languageOf(session, document.uri));
  return head === undefined ? [] : [[head, '', ...lines.map((line) => `- ${line}`)].join('\n')];
}

/** On the line of the verdict: its summary, and how it is calculated. A section on that line has its own hover instead. */
async function survivalHover(
  session: Session,
  document: OpenDocument,
  { line }: Position,
  token: CancellationToken,
): Promise<string[]> {
  const reading = session.documents.read(document);
  const here = verdictLines(reading, document.path).find((one) => one.line === line);
  const isOnLine = ({ key }: Section) =>
    isIn(key, document.path) && toRange(key, reading.lines).start.line === line;
  if (here === undefined || here.cluster.sections.some(isOnLine)) return [];
  const survival = await answerAtRest(session, document, 'survival', { cluster: here.index }, token);
  return survival === undefined
    ? []
    : [[survival.markdown, ...reportLink(session, document, 'failures')].join('\n\n')];
}

/** On the host or a label of a store: what keeps PD from placing copies there; silent where nothing does. */
function placeHover(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis, clusters } = session.documents.read(document);
  const offset = document.offsetAt(position);
  for (const cluster of clusters) {
    const store = cluster.instances.find(
      ({ role, ...instance }) =>
        (role === 'tikv' || role === 'tiflash') &&
        namesOf(instance).some((place) => isIn(place, document.path) && holds(place, offset)),
    );
    if (store === undefined) continue;
    const language = languageOf(session, document.uri);
    return storeDoubts(cluster, analysis.plans.get(cluster), store, language).map(plain);
  }
  return [];
}

/** The host, and the keys and values of the labels. */
function namesOf({ host, labels }: Pick<Instance, 'host' | 'labels'>): readonly Place[] {
  const places = labels.flatMap(({ keyAt, valueAt }) => [keyAt, valueAt]);
  return host?.at === undefined ? places : [host.at, ...places];
}

function holds(place: Place, offset: number): boolean {
  const { from, to } = absolute(place);
  return from <= offset && offset <= to;
}

/** On the line below a row of lenses: what they are made of. On a setting of memory: the memory of its machine. */
function sizingHover(session: Session, document: OpenDocument, position: Position): string[] {
  const paragraphs = [sectionParagraphs, settingParagraphs].flatMap((of) => of(session, document, position));
  return paragraphs.length === 0
    ? []
    : [[...paragraphs, ...reportLink(session, document, 'capacity')].join('\n\n')];
}

function sectionParagraphs(session: Session, document: OpenDocument, { line }: Position): string[] {
  const { analysis, lines } = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const isHere = (place: Place) => isIn(place, document.path) && toRange(place, lines).start.line === line;
  const hasRow = ({ sections, kubernetes }: Cluster) =>
    kubernetes?.prometheus?.some(({ section }) => isHere(section.key)) ||
    sections.some(({ key }) => isHere(key));
  return sizedIn(analysis, document.path)
    .filter(hasRow)
    .flatMap((cluster) => sizeRows(analysis, cluster, document, language))
    .filter(({ section }) => isHere(section.key))
    .flatMap(({ figures }) => figureParagraphs(figures, language));
}

function settingParagraphs(session: Session, document: OpenDocument, position: Position): string[] {
  const { analysis } = session.documents.read(document);
  const offset = document.offsetAt(position);
  const context = hoverContextAt(analysis, document.path, offset, languageOf(session, document.uri));
  if (context?.cluster === undefined || unanswerable(context.cluster, analysis) !== undefined) return [];
  return memoryHover(context, document.path, offset);
}

/** Returns the last line of a hover: a link to the tab of the report, where the editor follows links to commands. */
function reportLink(session: Session, { uri }: OpenDocument, tab: 'capacity' | 'failures'): string[] {
  if (!session.client.runsCommands) return [];
  const title = tab === 'capacity' ? messages.openCapacity : messages.openFailures;
  // A bracket in the file's name would end the link.
  const args = encodeURIComponent(JSON.stringify([uri, tab]))
    .replaceAll('(', '%28')
    .replaceAll(')', '%29');
  return [`[${translate(title, languageOf(session, uri))}](command:${commands.showReport}?${args})`];
}
