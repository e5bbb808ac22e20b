import type { CancellationToken, Position } from 'vscode-languageserver';
import { render } from '#core/base/messages/message';
import { type JudgedObjective, judgedObjectives } from '#core/input/formats/plan/judged-objectives';
import { sizeDescribed } from '#core/service/analysis/size';
import { planHere } from '#core/service/assist/plan-here';
import type { Hover } from '#core/service/assist/schema-hover';
import { answerAtRest } from './answer-at-rest';
import type { OpenDocument } from './document';
import { plain } from './markdown';
import { ownFileOf } from './own-file';
import { languageOf, type Session } from './session';
import { subjectsOf } from './work/subjects';

/** What a key of a plan or a scenario means, with its value in every unit; and what it comes to in the cluster of a plan. */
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
  return [[title, ...(await inCluster(session, document, hover, token)), ...meaning].join('\n\n')];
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
  const size = sizeDescribed(cluster, analysis.plans.get(cluster), language, { today: analysis.today });
  return [
    ...judged,
    ...(size.ok ? planHere(of, cluster, size.result, language) : [render(size.problem, language)]).map(
      escaped,
    ),
  ];
}

/** The sentence that the lens above is short for. */
async function judgedAs(
  session: Session,
  document: OpenDocument,
  question: JudgedObjective,
  token: CancellationToken,
): Promise<string[]> {
  const answer = await answerAtRest(session, document, 'plan', { question, cluster: 0 }, token);
  return answer === undefined ? [] : [answer.markdown];
}

/** Lists stay lists. */
function escaped(text: string): string {
  return text
    .split('\n')
    .map((line) => (line.startsWith('- ') ? `- ${plain(line.slice(2))}` : plain(line)))
    .join('\n');
}
