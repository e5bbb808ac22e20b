import type { CancellationToken, CodeLens, CodeLensParams } from 'vscode-languageserver';
import { translate } from '#core/base';
import { holdsNothing, invitesTopology } from '#core/editor';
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
import { fitVerdict, type Half, lensVerdict } from './verdict-lens';

/** What a lens carries until its text is asked for. */
interface LensData {
  readonly uri: string;
  /** Of the clusters of its document, from 0. */
  readonly cluster: number;
  readonly half?: Half;
  /** Of a plan: what it says. */
  readonly plan?: PlanQuestion;
  /** Columns that its title may take. */
  readonly room: number;
}

/**
 * `textDocument/codeLens`: the cluster's verdict on the first line, above every section what it needs, and below that how it has
 * changed. While the grammar of the text is hurt, the lenses stay where they were: a lens that comes and goes makes the text jump.
 */
export function codeLenses(session: Session, { textDocument }: CodeLensParams): CodeLens[] {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || !session.settings.of(textDocument.uri).codeLens.enabled) return [];
  const reading = session.documents.read(document);
  if (reading.kind === 'none' && invitesTopology(document.path, document.getText())) {
    return [topLens(session, document, 'newTopology')];
  }
  if (isScenarioName(document.path) && holdsNothing(document.getText()))
    return [topLens(session, document, 'newScenario')];
  if (reading.kind === 'scenario') return [topLens(session, document, 'playScenario')];
  const good = document.lastGood;
  if (reading.broken && good !== undefined) return keptLenses(good);
  if (reading.clusters.length > 0) compareSoon(session, document);
  reading.lenses ??= fitLenses(readingLenses(session, document, reading));
  return [...reading.lenses];
}

/** `codeLens/resolve`: the headline of the verdict as the lens's text. */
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

/** Above the first line: of a scenario, or of a file that holds nothing yet. */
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

/** The lenses that a client was shown last, where they stand after the edits since. */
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

/** Our own data, back from the client: what was sent with a URI is one. */
function readData(data: unknown): LensData | undefined {
  return typeof data === 'object' && data !== null && 'uri' in data ? (data as LensData) : undefined;
}

function keptLenses(good: LastGood): CodeLens[] {
  return good.lenses.flatMap((lens) => {
    // The first line stays the first, whatever is typed there.
    const range = lens.range.end.line === 0 ? lens.range : carry(lens.range, good.changes);
    return range === undefined ? [] : [{ ...lens, range }];
  });
}
