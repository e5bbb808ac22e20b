/**
 * This module adds a lens to each section, such as `tikv_servers`, that differs from the deployed version. A click
 * opens the steps for rolling out the change. A *phrase* describes one difference, such as `+2 TiKV`. The *price tag*
 * lists the effects of the whole change, such as `+1,900 USD a month`.
 */
import type { DifferencePhrase } from '#core/answers';
import { asMap, formatIn, groupBy, punctuation } from '#core/base';
import { findPath } from '#core/input';
import { width } from '#core/model';
import { commands, type Deployed } from '../../protocol/requests';
import { sectionIn } from '../convert';
import { deployedName, readDeployedFiles } from '../documents/deployed';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { type ChangeLensTexts, noChange } from '../work/change';
import { maxLensLineColumns } from './lens-line';
import { type LensRow, linesBetween } from './lens-rows';

/** The debounce delay between an edit and the comparison. */
const pauseMs = 400;

/** The state of the comparison of one document with its deployed version. */
interface Comparison {
  /** The number of the latest request. Only that request starts a comparison. */
  requestNumber: number;
  /**
   * Resolves when the last queued comparison has finished. Comparisons run one after another, so that repeated
   * requests do not keep cancelling the running one.
   */
  queue: Promise<void>;
  /** The serialised inputs of the last comparison. */
  basis: string;
  deployed: Deployed;
  /** The result of the last comparison. */
  words: ChangeLensTexts;
}

const comparisons = new WeakMap<OpenDocument, Comparison>();

/** Returns the lenses from the last finished comparison, so that the other lenses never wait for git. */
export function changeRows(session: Session, document: OpenDocument, reading: DocumentAnalysis): LensRow[] {
  const { words = noChange, deployed = document.deployed } = comparisons.get(document) ?? {};
  const { phrases, priceTag } = words;
  const language = languageOf(session, document.uri);
  const format = formatIn(language);
  const phrasesWithLines = phrases.flatMap((phrase) => {
    const lines = linesOf(phrase, document, reading);
    return lines === undefined ? [] : [{ lines, ...phrase }];
  });
  // The price tag is shown once: on the TiKV section if that section changes, or else on the first changed section.
  const phraseWithPriceTag = phrasesWithLines.find(({ role }) => role === 'tikv') ?? phrasesWithLines[0];
  const { comma } = punctuation(language);
  return [...groupBy(phrasesWithLines, ({ lines }) => lines.first).values()].map((sectionPhrases) => {
    const name = deployedName(session, deployed).split('/').at(-1);
    const texts = sectionPhrases.map(({ text }) => text).join(' · ');
    const count = format(sectionPhrases.length === 1 ? messages.oneChange : messages.changes, {
      count: sectionPhrases.length,
    });
    // The lists of titles go from longest to shortest. The first one that fits is shown.
    const unpricedTitles = [`Δ ${name}: ${texts}`, `Δ ${texts}`, `Δ ${name}: ${count}`, `Δ ${count}`, 'Δ'];
    const shortTexts = sectionPhrases.map(({ short }) => short).join(' · ');
    const effects = sectionPhrases.some((phrase) => phrase === phraseWithPriceTag) ? priceTag : [];
    // Shorten the price tag step by step, dropping its last effect each time.
    const tags = effects.map((_, dropped) => effects.slice(0, effects.length - dropped).join(comma));
    // If other sections change too, the title says that the price tag is for the whole change.
    const pricedTitles = tags.flatMap((tag) =>
      [`${name}: ${texts}`, `${name}: ${shortTexts}`, shortTexts, count].map((change) =>
        sectionPhrases.length === phrases.length
          ? `Δ ${change}${comma}${tag}`
          : format(messages.changeInAll, { change, tag }),
      ),
    );
    const fittingPricedTitle = pricedTitles.find((title) => width(title) <= maxLensLineColumns);
    const titles =
      fittingPricedTitle === undefined
        ? unpricedTitles
        : [fittingPricedTitle, ...unpricedTitles.filter((title) => width(title) < width(fittingPricedTitle))];
    const command = { command: commands.compareDeployed, arguments: [document.uri, deployed] };
    return { lines: sectionPhrases[0].lines, lenses: [{ titles, command }] };
  });
}

/**
 * Returns the lines above which a phrase's lens may appear: those of its section, or the whole file if it has no
 * section. Returns undefined if the section is in another file.
 */
function linesOf(
  { role, isShared }: DifferencePhrase,
  document: OpenDocument,
  { clusters, analysis }: DocumentAnalysis,
): LensRow['lines'] | undefined {
  const sections = clusters.flatMap((cluster) =>
    cluster.sections.filter((candidate) => candidate.role === role),
  );
  // `isShared` means that the difference is in `server_configs`, and not in the role's own section.
  const serverConfigs = isShared
    ? findPath(asMap(document.file?.parsed.documents[0]?.root), 'server_configs')?.pair
    : undefined;
  for (const section of serverConfigs ? [{ key: serverConfigs.key, place: serverConfigs }] : sections) {
    const own = sectionIn(document.path, section, analysis);
    if (own) return linesBetween(own.key, own.place);
  }
  return sections.length === 0 || clusters.some(({ overlay }) => overlay?.path === document.path)
    ? { first: 0, last: document.positionAt(Number.MAX_SAFE_INTEGER).line }
    : undefined;
}

/** Schedules a comparison for when typing has paused, and refreshes the lenses if the result has changed. */
export function compareSoon(session: Session, document: OpenDocument): void {
  const comparison = comparisons.get(document) ?? {
    requestNumber: 0,
    queue: Promise.resolve(),
    basis: '',
    deployed: document.deployed,
    words: noChange,
  };
  comparisons.set(document, comparison);
  const requestNumber = ++comparison.requestNumber;
  const { revision, deployed } = document;
  const isCurrent = () =>
    document.revision === revision && document.deployed === deployed && session.documents.has(document);
  session.host.after(pauseMs, () => {
    comparison.queue = comparison.queue
      .then(async () => {
        if (comparison.requestNumber === requestNumber && isCurrent())
          await compare(session, document, comparison, isCurrent);
      })
      .catch((error: unknown) => session.log.report('difference', error));
  });
}

/** Compares the document with its deployed version, unless neither has changed, and refreshes the lenses if needed. */
async function compare(
  session: Session,
  document: OpenDocument,
  comparison: Comparison,
  isCurrent: () => boolean,
): Promise<void> {
  const { deployed, path, uri, inputFiles: editorFiles } = document;
  const deployedFiles = await readDeployedFiles(session, document, deployed);
  // `today` and `wanted` are the two sides of the change: the deployed files, and the files in the editor.
  const jobParams = deployedFiles.ok
    ? { path, language: languageOf(session, uri), today: deployedFiles.result, wanted: editorFiles }
    : undefined;
  const inputsKey = JSON.stringify([deployed, jobParams]);
  if (!isCurrent() || inputsKey === comparison.basis) return;
  const words =
    jobParams === undefined
      ? noChange
      : await session.jobRunner.run({ job: 'difference', params: jobParams, document });
  if (words === undefined || !isCurrent()) return;
  const isResultUnchanged =
    deployed === comparison.deployed && JSON.stringify(words) === JSON.stringify(comparison.words);
  Object.assign(comparison, { basis: inputsKey, deployed, words });
  if (isResultUnchanged) return;
  delete document.currentReading?.lenses;
  if (session.client.refreshesCodeLenses) await session.connection.sendRequest('workspace/codeLens/refresh');
}
