import type { CancellationToken, Position } from 'vscode-languageserver';
import { sizeFigures } from '#core/answers';
import { formatIn, render } from '#core/base';
import { type Hover, planValueHover } from '#core/editor';
import { type JudgedObjective, judgedObjectives } from '#core/input';
import type { ObjectiveCost } from '#core/model';
import { describeCluster } from '#core/model';
import type { OpenDocument } from '../documents/document';
import { ownFileOf } from '../documents/own-file';
import { answerWhenIdle } from '../idle-answer';
import { messages } from '../messages';
import { languageOf, type Session } from '../session';
import { subjectsOf } from '../work/subjects';
import { plain } from './markdown';

/** The longest time that a hover waits for a design search. The search continues, and a later hover shows its result. */
const costPatienceMs = 1000;

const costedObjectives: readonly ObjectiveCost['objective'][] = ['survive', 'p99', 'rto', 'restore'];

/**
 * Explains a key of a plan or a scenario, with its value in every unit. For a plan, also shows the effect on the
 * cluster.
 */
export async function ownFileHover(
  session: Session,
  document: OpenDocument,
  position: Position,
  token: CancellationToken,
): Promise<string[]> {
  const { analysis } = session.documents.read(document);
  const file = analysis.files.find(({ path }) => path === document.path);
  if (file === undefined) return [];
  const language = languageOf(session, document.uri);
  const hover = ownFileOf(document)?.hover(file.parsed, document.offsetAt(position), language);
  if (hover === undefined) return [];
  const [title = '', ...meaning] = hover.lines;
  const answers = await Promise.all([inCluster, costOf].map((ask) => ask(session, document, hover, token)));
  return [[title, ...answers.flat(), ...meaning].join('\n\n')];
}

/** Returns the cost that an objective adds to the cheapest design. */
async function costOf(
  session: Session,
  document: OpenDocument,
  { of }: Hover,
  token: CancellationToken,
): Promise<string[]> {
  const objective = costedObjectives.find((name) => of?.key === `objectives.${name}`);
  if (objective === undefined) return [];
  const costs = await Promise.race([
    answerWhenIdle(session, document, 'costs', {}, token),
    new Promise<undefined>((resume) => session.host.after(costPatienceMs, () => resume(undefined))),
  ]);
  const cost = costs?.find((one) => one.objective === objective)?.text;
  const format = formatIn(languageOf(session, document.uri));
  return cost === undefined ? [] : [plain(format(messages.costInDesign, { cost }))];
}

async function inCluster(
  session: Session,
  document: OpenDocument,
  { of }: Hover,
  token: CancellationToken,
): Promise<string[]> {
  const { analysis } = session.documents.read(document);
  const [cluster] = document.kind === 'plan' ? subjectsOf(analysis, document.path) : [];
  if (of === undefined || cluster === undefined) return [];
  const objective = judgedObjectives.find((name) => of.key === `objectives.${name}`);
  const judged = objective === undefined ? [] : await judgedAs(session, document, objective, token);
  const language = languageOf(session, document.uri);
  const size = sizeFigures(describeCluster(cluster, analysis.plans.get(cluster)), {
    language,
    today: analysis.today,
  });
  return [
    ...judged,
    ...(size.ok ? planValueHover(of, cluster, size.result, language) : [render(size.problem, language)]).map(
      escaped,
    ),
  ];
}

/** Returns the full sentence of the verdict that the objective's lens abbreviates. */
async function judgedAs(
  session: Session,
  document: OpenDocument,
  question: JudgedObjective,
  token: CancellationToken,
): Promise<string[]> {
  const answer = await answerWhenIdle(session, document, 'plan', { question, cluster: 0 }, token);
  return answer === undefined ? [] : [answer.markdown];
}

/** Escapes a text for Markdown, but keeps its list bullets. */
function escaped(text: string): string {
  return text
    .split('\n')
    .map((line) => (line.startsWith('- ') ? `- ${plain(line.slice(2))}` : plain(line)))
    .join('\n');
}
