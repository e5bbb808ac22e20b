import type { CancellationToken, CodeLens, CodeLensParams } from 'vscode-languageserver';
import { translate } from '#core/base';
import { hasOnlyComments, isEmptyTopologyFile } from '#core/editor';
import { isScenarioName } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { carry } from '../documents/carry';
import type { LastGood, OpenDocument, Reading } from '../documents/document';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import type { PlanQuestion } from '../work/plan';
import { subjectsOf } from '../work/subjects';
import { changeRows, compareSoon } from './change-lens';
import { clusterRows } from './cluster-row';
import { designLenses } from './design-lens';
import { fitLenses, type LensDraft } from './lens-line';
import { placeRows } from './lens-rows';
import { planLenses, resolvePlanLens } from './plan-lens';
import { sizingRows } from './sizing';
import { fitVerdict, lensVerdict, type VerdictSlot } from './verdict-lens';

/** The data of an unresolved lens. */
interface LensData {
  readonly uri: string;
  /** The index of the cluster among the document's clusters. */
  readonly cluster: number;
  readonly half?: VerdictSlot;
  /** For a lens in a plan, the question that the lens answers. */
  readonly plan?: PlanQuestion;
  /** The maximum width of the title in columns. */
  readonly room: number;
}

/**
 * Answers `textDocument/codeLens` with the cluster's verdict, and with the needs and the changes of each section.
 * While the text has a syntax error, the previous lenses are kept, because a disappearing lens makes the text jump.
 */
export function codeLenses(session: Session, { textDocument }: CodeLensParams): CodeLens[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || !session.settings.of(textDocument.uri).codeLens.enabled) return [];
  const reading = session.documents.read(document);
  if (reading.kind === 'none' && isEmptyTopologyFile(document.path, document.getText())) {
    return [topLens(session, document, 'newTopology')];
  }
  if (isScenarioName(document.path) && hasOnlyComments(document.getText()))
    return [topLens(session, document, 'newScenario')];
  if (reading.kind === 'scenario') return [topLens(session, document, 'playScenario')];
  const good = document.lastGood;
  if (reading.broken && good !== undefined) return keptLenses(good);
  if (reading.clusters.length > 0) compareSoon(session, document);
  reading.lenses ??= fitLenses(readingLenses(session, document, reading));
  return [...reading.lenses];
}

/** Answers `codeLens/resolve` by giving the lens the headline of its verdict. */
export async function resolveCodeLens(
  session: Session,
  lens: CodeLens,
  token: CancellationToken,
): Promise<CodeLens> {
  const data = readData(lens.data);
  const document = data && session.documents.get(data.uri);
  if (document === undefined || data === undefined) return lens;
  if (data.plan !== undefined)
    return resolvePlanLens(session, document, lens, { question: data.plan, room: data.room }, token);
  const verdict = await lensVerdict(session, document, data.cluster, token);
  if (verdict === undefined) return lens;
  const { title, tab } = fitVerdict(verdict, data.half ?? 'alone', data.room);
  return { ...lens, command: { title, command: commands.showReport, arguments: [data.uri, tab] } };
}

/** Returns a command lens above the first line, for a scenario or an empty file. */
function topLens(
  session: Session,
  { uri }: OpenDocument,
  name: 'newTopology' | 'newScenario' | 'playScenario',
): CodeLens {
  const start = { line: 0, character: 0 };
  const title = translate(messages[name], languageOf(session, uri));
  return {
    range: { start, end: start },
    command: { title, command: commands[name], arguments: [uri] },
  };
}

/** Returns the current lenses, or else the last good lenses at their positions after the later edits. */
export function lensesNow(document: OpenDocument, reading: Reading): readonly CodeLens[] {
  return reading.lenses ?? (document.lastGood === undefined ? [] : keptLenses(document.lastGood));
}

function readingLenses(session: Session, document: OpenDocument, reading: Reading): LensDraft[] {
  if (reading.kind === 'plan') {
    const hasTopology = subjectsOf(reading.analysis, document.path).length > 0;
    return hasTopology ? planLenses(document, reading) : designLenses(session, document, reading);
  }
  if (reading.clusters.length === 0) return placeRows(sizingRows(session, document, reading));
  return placeRows([clusterRows, sizingRows, changeRows].flatMap((rows) => rows(session, document, reading)));
}

/** Casts the data that the client sent back. Any object with a `uri` is assumed to come from this server. */
function readData(data: unknown): LensData | undefined {
  return typeof data === 'object' && data !== null && 'uri' in data ? (data as LensData) : undefined;
}

function keptLenses(good: LastGood): CodeLens[] {
  return good.lenses.flatMap((lens) => {
    // A lens on the first line stays there, whatever is typed on that line.
    const range = lens.range.end.line === 0 ? lens.range : carry(lens.range, good.changes);
    return range === undefined ? [] : [{ ...lens, range }];
  });
}
