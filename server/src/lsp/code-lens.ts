import type { CancellationToken, CodeLens, CodeLensParams } from 'vscode-languageserver';
import type { Cluster } from '#core/input/cluster/cluster';
import { isIn } from '#core/input/cluster/described-in';
import { invitesTopology } from '#core/service/assist/whole-topologies';
import { commands } from '../protocol/requests';
import { carry } from './carry';
import { changeLenses, compareSoon } from './change-lens';
import { toRange } from './convert';
import type { LastGood, OpenDocument, Reading } from './document';
import { withoutPlan } from './new-plan';
import { planLenses, resolvePlanLens } from './plan-lens';
import { languageOf, type Session } from './session';
import { type SectionSizing, sizeSections } from './sizing';
import { tellStatus } from './status';
import { survivalOf } from './survival';
import { texts } from './texts';
import type { PlanQuestion } from './work/plan';

/** What a lens carries until its text is asked for. */
interface LensData {
  readonly uri: string;
  /** Of the clusters of its document, from 0. */
  readonly cluster: number;
  /** Of a plan: what it says. */
  readonly plan?: PlanQuestion;
}

/**
 * `textDocument/codeLens`: above the TiKV section of each cluster what it survives, without its text, *Simulate…*, *Scenarios…*, and
 * *Create plan…* where it has none; above every section what it holds and needs. While the grammar of the text is hurt, the lenses stay where they
 * were: a lens that comes and goes makes the text jump.
 */
export async function codeLenses(session: Session, { textDocument }: CodeLensParams): Promise<CodeLens[]> {
  const document = session.documents.get(textDocument.uri);
  if (document === undefined || !session.settings.of(textDocument.uri).codeLens.enabled) return [];
  const reading = await session.documents.settled(document);
  if (reading.kind === 'none' && invitesTopology(document.path, document.getText())) {
    return [topLens(session, document, 'newTopology')];
  }
  if (reading.kind === 'scenario') return [topLens(session, document, 'playScenario')];
  const good = document.lastGood;
  if (reading.broken && good !== undefined) return keptLenses(good);
  const hasCluster = reading.clusters.length > 0;
  if (hasCluster) compareSoon(session, document);
  reading.lenses ??= [
    ...(hasCluster ? changeLenses(session, document, reading) : []),
    ...readingLenses(session, document, reading),
  ];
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
  if (data.plan !== undefined) return resolvePlanLens(session, document, lens, data.plan, token);
  const survival = await survivalOf(session, document, data.cluster, token);
  if (survival === undefined) return lens;
  tellStatus(session, document);
  return {
    ...lens,
    command: { title: survival.headline, command: commands.showReport, arguments: [data.uri] },
  };
}

/** The section of a file that the verdict is about: where the stores are. */
export function lensSection({ sections, fragment }: Cluster, path: string) {
  return sections.find(({ role, key }) => role === 'tikv' && isIn(key, path) && !fragment);
}

/** Above the first line: of a scenario, or of a file that is to be a topology and holds nothing yet. */
function topLens(session: Session, { uri }: OpenDocument, name: 'newTopology' | 'playScenario'): CodeLens {
  const start = { line: 0, character: 0 };
  const title = texts[name][languageOf(session, uri)];
  return {
    range: { start, end: start },
    command: { title, command: commands[name], arguments: [uri] },
  };
}

/** The lenses that a client was shown last, where they stand after the edits since. */
export function lensesNow(document: OpenDocument, reading: Reading): readonly CodeLens[] {
  return reading.lenses ?? (document.lastGood === undefined ? [] : keptLenses(document.lastGood));
}

function readingLenses(session: Session, document: OpenDocument, reading: Reading): CodeLens[] {
  if (reading.kind === 'plan') return planLenses(document, reading);
  const language = languageOf(session, document.uri);
  return reading.clusters.flatMap((cluster, index) => {
    const sizings = sizeSections(reading.analysis, cluster, document.path, language);
    const section = lensSection(cluster, document.path);
    if (section === undefined) return sizings.map((sizing) => sizingLens(document, reading, sizing));
    const range = toRange(section.key, reading.lines);
    const data: LensData = { uri: document.uri, cluster: index };
    const command = (title: string, name: string): CodeLens => ({
      range,
      command: { title, command: name, arguments: [document.uri] },
    });
    const lacksPlan = withoutPlan(session, document, reading) === cluster;
    return [
      { range, data },
      command(texts.simulate[language], commands.simulateFailure),
      command(texts.scenarios[language], commands.playScenario),
      ...sizings.map((sizing) => sizingLens(document, reading, sizing)),
      ...(lacksPlan ? [command(texts.createPlan[language], commands.createPlan)] : []),
    ];
  });
}

function sizingLens(
  { uri }: OpenDocument,
  { lines }: Reading,
  { section, sentence }: SectionSizing,
): CodeLens {
  const command = { title: sentence, command: commands.showReport, arguments: [uri] };
  return { range: toRange(section.key, lines), command };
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
