/** This module adds a lens to each section that differs from the deployed version. A click opens the change plan. */
import type { Phrase } from '#core/answers';
import { asMap, formatIn, groupBy, punctuation } from '#core/base';
import { findPath, isIn } from '#core/input';
import { width } from '#core/model';
import { commands, type Deployed } from '../../protocol/requests';
import { toRange } from '../convert';
import { deployedName, readDeployedFiles } from '../documents/deployed';
import type { OpenDocument, Reading } from '../documents/document';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { type ChangeWords, noChange } from '../work/change';
import { lineColumns } from './lens-line';
import { type LensRow, linesBetween } from './lens-rows';

/** The debounce delay between an edit and the comparison. */
const pauseMs = 400;

interface Comparison {
  /** The number of the latest request. Only that request starts a comparison. */
  round: number;
  /** The queue of comparisons. They run one after another, so that repeated requests do not keep cancelling them. */
  underWay: Promise<void>;
  /** The serialised inputs of the last comparison. */
  basis: string;
  deployed: Deployed;
  words: ChangeWords;
}

const comparisons = new WeakMap<OpenDocument, Comparison>();

/** Returns the lens rows from the last finished comparison, so that the other lenses never wait for git. */
export function changeRows(session: Session, document: OpenDocument, reading: Reading): LensRow[] {
  const { words = noChange, deployed = document.deployed } = comparisons.get(document) ?? {};
  const { phrases, priceTag } = words;
  const language = languageOf(session, document.uri);
  const format = formatIn(language);
  const placed = phrases.flatMap((phrase) => {
    const lines = linesOf(phrase, document, reading);
    return lines === undefined ? [] : [{ lines, ...phrase }];
  });
  // The cost of the whole change is shown once: on the TiKV section if it changes, or else on the first changed
  // section.
  const tagged = placed.find(({ role }) => role === 'tikv') ?? placed[0];
  const { comma } = punctuation(language);
  return [...groupBy(placed, ({ lines }) => lines.first).values()].map((own) => {
    const name = deployedName(session, deployed).split('/').at(-1);
    const texts = own.map(({ text }) => text).join(' · ');
    const count = format(own.length === 1 ? messages.oneChange : messages.changes, { count: own.length });
    const plain = [`Δ ${name}: ${texts}`, `Δ ${texts}`, `Δ ${name}: ${count}`, `Δ ${count}`, 'Δ'];
    const shorts = own.map(({ short }) => short).join(' · ');
    const parts = own.some((one) => one === tagged) ? priceTag : [];
    const tags = parts.map((_, at) => parts.slice(0, parts.length - at).join(comma));
    const priced = tags.flatMap((tag) =>
      [`${name}: ${texts}`, `${name}: ${shorts}`, shorts, count].map((change) =>
        own.length === phrases.length
          ? `Δ ${change}${comma}${tag}`
          : format(messages.changeInAll, { change, tag }),
      ),
    );
    const fitting = priced.find((title) => width(title) <= lineColumns);
    const titles =
      fitting === undefined ? plain : [fitting, ...plain.filter((title) => width(title) < width(fitting))];
    const command = { command: commands.compareDeployed, arguments: [document.uri, deployed] };
    return { lines: own[0].lines, lenses: [{ titles, command }] };
  });
}

/** Returns the lines for a change's lens: its section, or the whole file if it has none. Undefined if in another file. */
function linesOf(
  { role, isShared }: Phrase,
  document: OpenDocument,
  { clusters, lines }: Reading,
): LensRow['lines'] | undefined {
  const sections = clusters.flatMap((cluster) => cluster.sections.filter((one) => one.role === role));
  const shared = isShared
    ? findPath(asMap(document.file?.parsed.documents[0]?.root), 'server_configs')?.pair
    : undefined;
  const own = shared
    ? { key: shared.key, place: shared }
    : sections.find(({ key }) => isIn(key, document.path));
  if (own !== undefined) return linesBetween(toRange(own.key, lines), toRange(own.place, lines));
  return sections.length === 0
    ? { first: 0, last: document.positionAt(Number.MAX_SAFE_INTEGER).line }
    : undefined;
}

/** Schedules a comparison for when typing has paused, and refreshes the lenses if the result has changed. */
export function compareSoon(session: Session, document: OpenDocument): void {
  const comparison = comparisons.get(document) ?? {
    round: 0,
    underWay: Promise.resolve(),
    basis: '',
    deployed: document.deployed,
    words: noChange,
  };
  comparisons.set(document, comparison);
  const round = ++comparison.round;
  const { revision, deployed } = document;
  const isCurrent = () =>
    document.revision === revision && document.deployed === deployed && session.documents.has(document);
  session.host.after(pauseMs, () => {
    comparison.underWay = comparison.underWay
      .then(async () => {
        if (comparison.round === round && isCurrent())
          await compare(session, document, comparison, isCurrent);
      })
      .catch((fault: unknown) => session.log.report('difference', fault));
  });
}

async function compare(
  session: Session,
  document: OpenDocument,
  comparison: Comparison,
  isCurrent: () => boolean,
): Promise<void> {
  const { deployed, path, uri, inputs: wanted } = document;
  const today = await readDeployedFiles(session, document, deployed);
  const asked = today.ok
    ? { path, language: languageOf(session, uri), today: today.result, wanted }
    : undefined;
  const basis = JSON.stringify([deployed, asked]);
  if (!isCurrent() || basis === comparison.basis) return;
  const words =
    asked === undefined ? noChange : await session.longWork.do({ work: 'difference', asked, document });
  if (words === undefined || !isCurrent()) return;
  const isSame =
    deployed === comparison.deployed && JSON.stringify(words) === JSON.stringify(comparison.words);
  Object.assign(comparison, { basis, deployed, words });
  if (isSame) return;
  delete document.current?.lenses;
  if (session.client.refreshesCodeLenses) await session.connection.sendRequest('workspace/codeLens/refresh');
}
