/** Builds the hover for Regionwise's own formats: plans and scenarios. */

import type { CancellationToken, Position } from 'vscode-languageserver';
import { sizeFigures } from '#core/answers';
import { absolute, formatIn } from '#core/base';
import { scenarioCluster } from '#core/check';
import {
  cutLinkHover,
  growing,
  type Hover,
  linkHover,
  type Passage,
  passage,
  planValueHover,
} from '#core/editor';
import { type JudgedObjective, judgedObjectives } from '#core/input';
import type { ObjectiveCost } from '#core/model';
import { describeCluster } from '#core/model';
import { agedTo } from '#core/workspace';
import type { OpenDocument } from '../documents/document';
import { planOrScenarioSupport } from '../documents/own-file';
import { answerWhenIdle } from '../idle-answer';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';
import { asLiteralMarkdown } from './markdown';

/** The longest time that a hover waits for a design search. The search continues, and a later hover shows its result. */
const maxCostWaitMs = 1000;

/** The objectives of a plan for which the extra cost can be computed. */
const costedObjectives: readonly ObjectiveCost['objective'][] = ['survive', 'p99', 'rto', 'restore'];

/**
 * Explains a key of a plan or a scenario, with its value in every unit. For a plan, also shows the effect on the
 * cluster.
 */
export async function planOrScenarioHover(
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
): Promise<Passage[]> {
  const { analysis } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  if (file === undefined) return [];
  const language = languageOf(session, document.uri);
  const hover = planOrScenarioSupport(document)?.hover(file.parsed, document.offsetAt(position), language);
  if (hover === undefined) return [];
  const [title = '', ...meaning] = hover.paragraphs;
  const effectParagraphs = await Promise.all(
    [clusterEffectParagraphs, linkParagraphs, objectiveCostParagraphs].map((paragraphsOf) =>
      paragraphsOf(session, document, hover, token),
    ),
  );
  const effects = effectParagraphs.flat().flatMap((text) => text.split('\n\n'));
  return [
    passage('answer', title),
    ...effects.map((text) => passage('reason', '', ...listForms(text))),
    passage('detail', ...growing(meaning)),
  ];
}

/** Returns a list with more and more of its items. A last item shows that some are left out. Another text has one form. */
function listForms(text: string): string[] {
  return growing(text.split('\n- '), '\n- ').map((form) => (form === text ? form : `${form}\n- …`));
}

/**
 * Returns the cost that an objective adds to the cheapest design, or an empty list if the hovered key is not among
 * `costedObjectives`.
 */
async function objectiveCostParagraphs(
  session: Session,
  document: OpenDocument,
  { schemaKey: hoveredKey }: Hover,
  token: CancellationToken,
): Promise<string[]> {
  const objective = costedObjectives.find((name) => hoveredKey?.key === `objectives.${name}`);
  if (objective === undefined) return [];
  const costs = await Promise.race([
    answerWhenIdle(session, document, 'costs', {}, token),
    new Promise<undefined>((resume) => session.host.after(maxCostWaitMs, () => resume(undefined))),
  ]);
  const cost = costs?.find((one) => one.objective === objective)?.text;
  const format = formatIn(languageOf(session, document.uri));
  return cost === undefined ? [] : [asLiteralMarkdown(format(messages.costInDesign, { cost }))];
}

/** Returns what `fail` and `heal` in a scenario can say about the links of its cluster. */
function linkParagraphs(
  session: Session,
  document: OpenDocument,
  { schemaKey, value = '' }: Hover,
): string[] {
  if (schemaKey?.key !== 'events[].fail' && schemaKey?.key !== 'events[].heal') return [];
  const { analysis } = session.documents.read(document);
  const cluster = scenarioCluster(analysis, document.path);
  if (cluster === undefined) return [];
  const described = describeCluster(cluster, analysis.plans.get(cluster));
  return cutLinkHover(described, value, languageOf(session, document.uri)).map(asLiteralMarkdown);
}

/** Returns what a plan's key means for its cluster: the verdict if the key is an objective, and its effect on sizing. */
async function clusterEffectParagraphs(
  session: Session,
  document: OpenDocument,
  { at, schemaKey: hoveredKey }: Hover,
  token: CancellationToken,
): Promise<string[]> {
  const { analysis } = session.documents.read(document);
  const [cluster] = document.kind === 'plan' ? clustersOfDocument(analysis, document.path) : [];
  if (hoveredKey === undefined || cluster === undefined) return [];
  const objective = judgedObjectives.find((name) => hoveredKey.key === `objectives.${name}`);
  const verdictParagraphs =
    objective === undefined ? [] : await objectiveVerdictParagraphs(session, document, objective, token);
  const language = languageOf(session, document.uri);
  const described = describeCluster(cluster, agedTo(analysis, analysis.today).plans.get(cluster));
  if (hoveredKey.key.startsWith('network.links[]'))
    return linkHover(described.network, absolute(at).from, language).map(escapeKeepingBullets);
  const size = sizeFigures(described, {
    language,
    today: analysis.today,
  });
  return [
    ...verdictParagraphs,
    ...planValueHover(hoveredKey, cluster, size, language).map(escapeKeepingBullets),
  ];
}

/** Returns the full verdict on an objective. The objective's lens shows only a short form. */
async function objectiveVerdictParagraphs(
  session: Session,
  document: OpenDocument,
  question: JudgedObjective,
  token: CancellationToken,
): Promise<string[]> {
  const answer = await answerWhenIdle(session, document, 'plan', { question, cluster: 0 }, token);
  return answer === undefined ? [] : [answer.markdown];
}

/** Escapes a text for Markdown, but keeps its list bullets. */
function escapeKeepingBullets(text: string): string {
  return text
    .split('\n')
    .map((line) =>
      line.startsWith('- ') ? `- ${asLiteralMarkdown(line.slice(2))}` : asLiteralMarkdown(line),
    )
    .join('\n');
}
