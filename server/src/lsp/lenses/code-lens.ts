import type { CancellationToken, CodeLens, CodeLensParams } from 'vscode-languageserver';
import { holdsNothing, invitesTopology } from '#core/editor';
import { type Cluster, isIn } from '#core/input';
import { isScenarioName } from '#core/workspace';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import { sendStatus } from '../diagnostics/status';
import { carry } from '../documents/carry';
import type { LastGood, OpenDocument, Reading } from '../documents/document';
import { messages } from '../messages';
import { withoutPlan } from '../requests/new-plan';
import { languageOf, type Session } from '../session';
import type { PlanQuestion } from '../work/plan';
import { subjectsOf } from '../work/subjects';
import { changeLenses, compareSoon } from './change-lens';
import { designLenses } from './design-lens';
import { fitLenses, fitTitle, type LensDraft } from './lens-line';
import { planLenses, resolvePlanLens } from './plan-lens';
import { sizeSections } from './sizing';
import { survivalOf } from './survival';

/** What a lens carries until its text is asked for. */
interface LensData {
  readonly uri: string;
  /** Of the clusters of its document, from 0. */
  readonly cluster: number;
  /** Of a plan: what it says. */
  readonly plan?: PlanQuestion;
  /** Columns that its title may take. */
  readonly room: number;
}

/** Columns that are kept for the verdict, whatever else stands on its line. */
const verdictColumns = 30;

/**
 * `textDocument/codeLens`: above every section what it needs; above the TiKV section also what the cluster survives, without its
 * text, *Simulate…*, and *Create plan…* where it has none. While the grammar of the text is hurt, the lenses stay where they
 * were: a lens that comes and goes makes the text jump.
 */
export async function codeLenses(session: Session, { textDocument }: CodeLensParams): Promise<CodeLens[]> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || !session.settings.of(textDocument.uri).codeLens.enabled) return [];
  const reading = await session.documents.settled(document);
  if (reading.kind === 'none' && invitesTopology(document.path, document.getText())) {
    return [topLens(session, document, 'newTopology')];
  }
  if (isScenarioName(document.path) && holdsNothing(document.getText()))
    return [topLens(session, document, 'newScenario')];
  if (reading.kind === 'scenario') return [topLens(session, document, 'playScenario')];
  const good = document.lastGood;
  if (reading.broken && good !== undefined) return keptLenses(good);
  const hasCluster = reading.clusters.length > 0;
  if (hasCluster) compareSoon(session, document);
  reading.lenses ??= fitLenses([
    ...readingLenses(session, document, reading),
    ...(hasCluster ? changeLenses(session, document, reading) : []),
  ]);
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
  const survival = await survivalOf(session, document, data.cluster, token);
  if (survival === undefined) return lens;
  sendStatus(session, document);
  const title = fitTitle(survival.titles, data.room);
  return { ...lens, command: { title, command: commands.showReport, arguments: [data.uri, survival.tab] } };
}

/** The section of a file that the verdict is about: where the stores are. */
export function lensSection({ sections, fragment }: Cluster, path: string) {
  return sections.find(({ role, key }) => role === 'tikv' && isIn(key, path) && !fragment);
}

/** Above the first line: of a scenario, or of a file that holds nothing yet. */
function topLens(
  session: Session,
  { uri }: OpenDocument,
  name: 'newTopology' | 'newScenario' | 'playScenario',
): CodeLens {
  const start = { line: 0, character: 0 };
  const title = messages[name][languageOf(session, uri)];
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
  const { uri, path } = document;
  if (reading.kind === 'plan') {
    const hasTopology = subjectsOf(reading.analysis, path).length > 0;
    return hasTopology ? planLenses(document, reading) : designLenses(session, document, reading);
  }
  const language = languageOf(session, uri);
  return reading.clusters.flatMap((cluster, index): LensDraft[] => {
    const sizings = sizeSections(reading.analysis, cluster, path, language).map(
      ({ section, titles, isShort }) => ({
        range: toRange(section.key, reading.lines),
        titles: [...titles, ''],
        command: { command: commands.showReport, arguments: [uri, 'capacity'] },
        isMinor: !isShort,
      }),
    );
    const section = lensSection(cluster, path);
    if (section === undefined) return sizings;
    const range = toRange(section.key, reading.lines);
    const action = (title: string, command: string) => ({
      range,
      titles: [title],
      command: { command, arguments: [uri] },
    });
    const lacksPlan = withoutPlan(session, document, reading) === cluster;
    return [
      { range, data: { uri, cluster: index }, columns: verdictColumns },
      ...sizings,
      action(messages.simulate[language], commands.simulateFailure),
      ...(lacksPlan ? [action(messages.createPlan[language], commands.createPlan)] : []),
    ];
  });
}

/** Our own data, back from the client: what was sent with a URI is one. */
function readData(data: unknown): LensData | undefined {
  return typeof data === 'object' && data !== null && 'uri' in data ? (data as LensData) : undefined;
}

function keptLenses(good: LastGood): CodeLens[] {
  return good.lenses.flatMap((lens) => {
    const range = carry(lens.range, good.changes);
    return range === undefined ? [] : [{ ...lens, range }];
  });
}
