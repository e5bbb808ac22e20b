import type { CancellationToken, CodeLens } from 'vscode-languageserver';
import { asMap, find, type Place } from '#core/base';
import { type JudgedObjective, judgedObjectives, type Plan } from '#core/input';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { OpenDocument, Reading } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import type { Session } from '../session';
import type { PlanQuestion } from '../work/plan';
import { subjectsOf } from '../work/subjects';
import { fitTitle, type LensDraft } from './lens-line';

/** Returns the unresolved lenses of a plan: one above `workload` for what it needs, and one for each objective's verdict. */
export function planLenses(document: OpenDocument, reading: Reading): LensDraft[] {
  const [cluster] = subjectsOf(reading.analysis, document.path);
  const plan = cluster && reading.analysis.plans.get(cluster);
  const root = asMap(document.file?.parsed.documents[0]?.root);
  if (plan === undefined || root === undefined || cluster?.fragment === true) return [];
  const above = (key: Place | undefined, question: PlanQuestion): LensDraft[] =>
    key === undefined
      ? []
      : [
          {
            range: toRange(key, reading.lines),
            data: { uri: document.uri, cluster: 0, plan: question },
            columns: 0,
          },
        ];
  const objectives = find(root, 'objectives');
  const own = asMap(objectives?.value);
  return [
    ...above(find(root, 'workload')?.key, 'needs'),
    ...objectivesIn(plan).flatMap((name) => above((own && find(own, name)?.key) ?? objectives?.key, name)),
  ];
}

function objectivesIn({ objectives }: Plan): JudgedObjective[] {
  return judgedObjectives.filter(
    (name) => objectives[name] !== undefined && objectives[name].value !== 'none',
  );
}

/** Gives a plan's lens its title. A click simulates the failure that was judged, or opens the topology's report. */
export async function resolvePlanLens(
  session: Session,
  document: OpenDocument,
  lens: CodeLens,
  { question, room }: { readonly question: PlanQuestion; readonly room: number },
  token: CancellationToken,
): Promise<CodeLens> {
  const { analysis } = session.documents.read(document);
  const [cluster] = subjectsOf(analysis, document.path);
  const topology = cluster && session.documents.uriAt(cluster.path);
  if (topology === undefined) return lens;
  const answer = await answerWhenIdle(session, document, 'plan', { question, cluster: 0 }, token);
  if (answer === undefined) return lens;
  const { titles, tab, fail } = answer;
  const title = fitTitle(titles, room);
  const command =
    fail === undefined
      ? { title, command: commands.showReport, arguments: [topology, tab] }
      : { title, command: commands.simulateFailure, arguments: [topology, fail] };
  return { ...lens, command };
}
