/**
 * Answers the requests for lenses. If a title is slow to compute, as a verdict is, the lens is first sent *unresolved*:
 * without a title. The client then asks for the title with `codeLens/resolve`.
 */

import type { CancellationToken, CodeLens, CodeLensParams, Command } from 'vscode-languageserver';
import { tr, translate } from '#core/base';
import { unusableVerdict } from '#core/commands';
import { hasOnlyComments, isEmptyTopologyFile } from '#core/editor';
import { statusMarks } from '#core/model';
import { isScenarioName } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { moveRangeThroughEdits } from '../documents/carry';
import type { DocumentAnalysis, LastGoodState, OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';
import type { PlanLensQuestion } from '../work/plan';
import { changeRows, compareSoon } from './change-lens';
import { clusterRows } from './cluster-row';
import { designLenses } from './design-lens';
import { fitLenses, type LensDraft } from './lens-line';
import { placeRows } from './lens-rows';
import { overlaysCommand } from './overlays-lens';
import { planCommand, planLenses } from './plan-lens';
import { loadSizeRows, sizingLensRows } from './sizing';
import { fitVerdict, lensVerdict, type VerdictSlot } from './verdict-lens';

const syntaxError = tr('The file has a syntax error');

/** The data of an unresolved lens. */
interface LensData {
  readonly uri: string;
  /** The index of the cluster among the document's clusters. */
  readonly cluster: number;
  /**
   * The verdict that the lens shows: the cluster's only verdict (`alone`), or one of two verdicts (`worst` or
   * `other`).
   */
  readonly half?: VerdictSlot;
  /** True for the lens that names the overlays of a base. */
  readonly isOfOverlays?: true;
  /** For a lens in a plan, the question that the lens answers. */
  readonly plan?: PlanLensQuestion;
  /** The maximum width of the title in columns. */
  readonly room: number;
}

/**
 * Answers `textDocument/codeLens`. The lenses show the cluster's verdict and, above a section such as `tikv_servers`,
 * the sizing figures and the differences from the deployed version. While the text has a syntax error, the previous
 * lenses are kept, because a disappearing lens makes the text jump.
 */
export async function codeLenses(session: Session, { textDocument }: CodeLensParams): Promise<CodeLens[]> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || !session.settings.of(textDocument.uri).codeLens.enabled) return [];
  await loadSizeRows(session, document);
  if (!session.documents.has(document)) return [];
  const reading = session.documents.read(document);
  if (reading.kind === 'none' && isEmptyTopologyFile(document.path, document.getText())) {
    return [topLens(session, document, 'newTopology')];
  }
  if (isScenarioName(document.path) && hasOnlyComments(document.getText()))
    return [topLens(session, document, 'newScenario')];
  if (reading.kind === 'scenario') return [topLens(session, document, 'playScenario')];
  const lastGood = document.lastGood;
  if (reading.hasSyntaxError && lastGood !== undefined) return lastGoodLenses(lastGood);
  if (reading.clusters.length > 0) compareSoon(session, document);
  reading.lenses ??= fitLenses(lensDraftsOf(session, document, reading));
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
  const command =
    data.plan === undefined
      ? await verdictCommand(session, document, data, token)
      : await planCommand(session, document, { question: data.plan, room: data.room }, token);
  if (command !== undefined) return { ...lens, command };
  const { hasSyntaxError, clusters, analysis } = session.documents.read(document);
  if (!hasSyntaxError) return lens;
  // A file that was opened with a syntax error has no earlier answer. VS Code would show "no commands" for its
  // lenses, so name the error instead. The second of two verdict lenses does not repeat it.
  const language = languageOf(session, data.uri);
  const { status } = unusableVerdict(
    { cluster: clusters[data.cluster], path: document.path },
    analysis,
    language,
  );
  const title = `${statusMarks[status]} ${translate(syntaxError, language)}`;
  return { ...lens, command: { title: data.half === 'other' ? '…' : title, command: '' } };
}

/** Returns the command of a verdict's lens. */
async function verdictCommand(
  session: Session,
  document: OpenDocument,
  data: LensData,
  token: CancellationToken,
): Promise<Command | undefined> {
  const { uri, cluster, half: slot = 'alone', room: maxColumns } = data;
  if (data.isOfOverlays) return overlaysCommand(session, document, data, token);
  const verdict = await lensVerdict(session, document, cluster, token);
  if (verdict === undefined) return undefined;
  const { title, place } = fitVerdict(verdict, slot, maxColumns);
  return { title, command: commands.showReport, arguments: [uri, place] };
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

/** Returns the current lenses, or else those of the last text without a syntax error. */
export function currentOrLastGoodLenses(
  document: OpenDocument,
  reading: DocumentAnalysis,
): readonly CodeLens[] {
  return reading.lenses ?? (document.lastGood === undefined ? [] : lastGoodLenses(document.lastGood));
}

function lensDraftsOf(session: Session, document: OpenDocument, reading: DocumentAnalysis): LensDraft[] {
  if (reading.kind === 'plan') {
    const hasTopology = clustersOfDocument(reading.analysis, document.path).length > 0;
    return hasTopology ? planLenses(document, reading) : designLenses(session, document, reading);
  }
  const kinds = [clusterRows, sizingLensRows, ...(reading.clusters.length > 0 ? [changeRows] : [])];
  return placeRows(
    kinds.flatMap((rowsOf) => rowsOf(session, document, reading)).filter(({ lenses }) => lenses.length > 0),
  );
}

/** Casts the data that the client sent back. Any object with a `uri` is assumed to come from this server. */
function readData(data: unknown): LensData | undefined {
  return typeof data === 'object' && data !== null && 'uri' in data ? (data as LensData) : undefined;
}

/** Returns the lenses of the last text without a syntax error, at their positions after the later edits. */
function lastGoodLenses(lastGood: LastGoodState): CodeLens[] {
  return lastGood.lenses.flatMap((lens) => {
    // A lens on the first line stays there, whatever is typed on that line.
    const range =
      lens.range.end.line === 0 ? lens.range : moveRangeThroughEdits(lens.range, lastGood.changes);
    // The second line may have the cluster's commands, which do not belong to its text either.
    if (range === undefined) return lens.range.end.line === 1 ? [lens] : [];
    return [{ ...lens, range }];
  });
}
