/** Handles the buttons that write something new: *Keep as an alternative*, and the two that save a page. */

import { changeBetween, formatIn, render, toEnd, tr, translate } from '#core/base';
import { filesToWrite, type WhatIf } from '#core/commands';
import type { Wanted } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import { resolvePath } from '#core/workspace';
import type { ReportActionAnswer } from '../../../protocol/report-action';
import { withNonce } from '../../../report/page';
import { alternativeFolder, editsFileName, freeNumber, readAlternatives } from '../../documents/alternatives';
import { type ActionTarget, editAnswer, pageOutdatedText } from './target';

const messages = {
  full: tr('There are three alternatives already. Delete one of the folders beside {folder} first.'),
  kept: tr('The proposal is kept in {folder}. Today’s files have not changed.'),
};

/** Returns the edit that writes the proposal into the next free folder of alternatives. */
export async function keepAction(
  target: ActionTarget,
  whatIf: WhatIf,
  wanted: Wanted,
): Promise<ReportActionAnswer> {
  const { session, document, language } = target;
  const format = formatIn(language);
  const today = whatIf.uneditedProposal();
  const { path } = today.cluster;
  const proposed = toEnd(whatIf.listing(wanted));
  if (!proposed.ok) return { message: render(proposed.problem, language) };
  const number = freeNumber(await readAlternatives(session, document, path));
  const folder = alternativeFolder(path, number ?? 1);
  if (number === undefined) return { message: format(messages.full, { folder }) };
  const { proposal, parts } = proposed.result;
  const titles = parts.flatMap(({ title, problem }) => (problem ? [] : `# ${render(title, language)}\n`));
  const files = [...filesToWrite(today, proposal, language), { path: editsFileName, text: titles.join('') }];
  const answer = editAnswer(
    target,
    files.map((file) => changeBetween(resolvePath(path, `${folder}/${file.path}`), '', file.text)),
  );
  return 'edit' in answer
    ? { ...answer, words: { ...answer.words, done: format(messages.kept, { folder }) } }
    : answer;
}

/** Returns the page that compares today's cluster with its alternatives and the proposal. */
export async function pageAction(
  { session, document, language }: ActionTarget,
  cluster: Cluster,
  wanted: Wanted,
): Promise<ReportActionAnswer> {
  const { path } = cluster;
  const alternatives = await readAlternatives(session, document, path);
  const params = {
    path,
    language,
    cluster: clusterId(cluster),
    wanted,
    alternatives,
    stage: 'change',
  } as const;
  const answer = await session.jobRunner.run({ job: 'savedComparison', params, document });
  if (answer === undefined) return { message: translate(pageOutdatedText, language) };
  return 'html' in answer ? savedPage(path, 'options', answer.html) : { message: answer.problem };
}

/** Returns the report as the command line saves it. */
export async function saveReportAction({
  session,
  document,
  language,
}: ActionTarget): Promise<ReportActionAnswer> {
  const { path } = document;
  const html = await session.jobRunner.run({ job: 'savedReport', params: { path, language }, document });
  return html === undefined
    ? { message: translate(pageOutdatedText, language) }
    : savedPage(path, 'report', html);
}

function savedPage(path: string, kind: string, html: string): ReportActionAnswer {
  const stem = path.slice(path.lastIndexOf('/') + 1).replace(/\.[^.]*$/, '');
  // A static page needs no secret nonce.
  return { page: { name: `${stem}-${kind}.html`, html: withNonce(html, 'regionwise') } };
}
