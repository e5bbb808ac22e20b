/** This module builds the lenses of a plan that has a topology. */

import type { CancellationToken, Command } from 'vscode-languageserver';
import { asMap, find, type Place } from '#core/base';
import { type JudgedObjective, judgedObjectives, type Plan, writtenPath } from '#core/input';
import { commands } from '../../protocol/requests';
import { toRange } from '../convert';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { answerWhenIdle } from '../idle-answer';
import type { Session } from '../session';
import { clustersOfDocument } from '../work/document-clusters';
import type { PlanLensQuestion } from '../work/plan';
import { fitTitle, type LensDraft } from './lens-line';

/**
 * Returns the lenses of a plan without their titles, which `codeLens/resolve` adds. The lens above `workload` says
 * what the workload needs, and each objective has a lens with its verdict.
 */
export function planLenses(document: OpenDocument, reading: DocumentAnalysis): LensDraft[] {
  const [cluster] = clustersOfDocument(reading.analysis, document.path);
  const plan = cluster && reading.analysis.plans.get(cluster);
  const root = asMap(document.file?.parsed.documents[0]?.root);
  if (plan === undefined || root === undefined || cluster?.fragment === true) return [];
  const lensAbove = (key: Place | undefined, question: PlanLensQuestion): LensDraft[] =>
    key === undefined
      ? []
      : [
          {
            range: toRange(key, reading.lines),
            // `codeLens/resolve` receives this. `cluster` is an index into the document's clusters.
            data: { uri: document.uri, cluster: 0, plan: question },
            // Reserve no width. The title gets a share of the line's unused columns.
            columns: 0,
          },
        ];
  const objectives = find(root, 'objectives');
  const objectivesMap = asMap(objectives?.value);
  return [
    ...lensAbove(find(root, 'workload')?.key, 'needs'),
    ...objectivesIn(plan).flatMap((name) =>
      lensAbove((objectivesMap && find(objectivesMap, name)?.key) ?? objectives?.key, name),
    ),
  ];
}

function objectivesIn({ objectives }: Plan): JudgedObjective[] {
  return judgedObjectives.filter(
    (name) => objectives[name] !== undefined && objectives[name].value !== 'none',
  );
}

/**
 * Returns the title and the command of a plan's lens. `room` is the maximum width of the title in columns. If the
 * verdict is about one failure, a click simulates it. Otherwise a click opens the topology's report.
 */
export async function planCommand(
  session: Session,
  document: OpenDocument,
  { question, room }: { readonly question: PlanLensQuestion; readonly room: number },
  token: CancellationToken,
): Promise<Command | undefined> {
  const { analysis } = session.documents.read(document);
  const [cluster] = clustersOfDocument(analysis, document.path);
  const topologyUri = cluster && session.documents.uriAt(writtenPath(cluster.path));
  if (topologyUri === undefined) return undefined;
  const answer = await answerWhenIdle(session, document, 'plan', { question, cluster: 0 }, token);
  if (answer === undefined) return undefined;
  const { titles, tab, fail } = answer;
  const title = fitTitle(titles, room);
  return fail === undefined
    ? { title, command: commands.showReport, arguments: [topologyUri, tab] }
    : { title, command: commands.simulateFailure, arguments: [topologyUri, fail] };
}
