import type { CancellationToken, CodeLens } from 'vscode-languageserver';
import { asMap, find } from '#core/base/text/walk';
import { type JudgedObjective, judgedObjectives } from '#core/input/formats/plan/judged-objectives';
import type { Plan } from '#core/input/formats/plan/plan';
import { commands } from '../protocol/requests';
import { answerAtRest } from './answer-at-rest';
import { toRange } from './convert';
import type { OpenDocument, Reading } from './document';
import type { Session } from './session';
import type { PlanQuestion } from './work/plan';
import { subjectsOf } from './work/subjects';

/** Above `workload` what the cluster needs, above `objectives` whether each is met; all without their texts. */
export function planLenses(document: OpenDocument, reading: Reading): CodeLens[] {
  const [cluster] = subjectsOf(reading.analysis, document.path);
  const plan = cluster && reading.analysis.plans.get(cluster);
  const root = asMap(document.file?.parsed.documents[0]?.root);
  if (plan === undefined || root === undefined || cluster?.fragment === true) return [];
  const above = (section: string, questions: readonly PlanQuestion[]): CodeLens[] => {
    const key = find(root, section)?.key;
    if (key === undefined) return [];
    const range = toRange(key, reading.lines);
    return questions.map((question) => ({ range, data: { uri: document.uri, cluster: 0, plan: question } }));
  };
  return [...above('workload', ['needs']), ...above('objectives', objectivesIn(plan))];
}

function objectivesIn({ objectives }: Plan): JudgedObjective[] {
  return judgedObjectives.filter(
    (name) => objectives[name] !== undefined && objectives[name].value !== 'none',
  );
}

/** The answer as the lens's text; its click plays the failure that was judged, or shows the report of the topology. */
export async function resolvePlanLens(
  session: Session,
  document: OpenDocument,
  lens: CodeLens,
  question: PlanQuestion,
  token: CancellationToken,
): Promise<CodeLens> {
  const { analysis } = await session.documents.settled(document);
  const [cluster] = subjectsOf(analysis, document.path);
  const topology = cluster && session.documents.uriAt(cluster.path);
  if (topology === undefined) return lens;
  const answer = await answerAtRest(session, document, 'plan', { question }, token);
  if (answer === undefined) return lens;
  const { sentence, fail } = answer;
  const command =
    fail === undefined
      ? { title: sentence, command: commands.showReport, arguments: [topology] }
      : { title: sentence, command: commands.simulateFailure, arguments: [topology, fail] };
  return { ...lens, command };
}
