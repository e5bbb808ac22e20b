import type { CancellationToken } from 'vscode-languageserver';
import { formatIn, type Language, render, tr } from '#core/base';
import { type Wanted, whatIfKeys } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import { filesAbout, planPath, unanswerable } from '#core/workspace';
import type { WantedValues, WhatIfAnswer, WhatIfParams } from '../../protocol/what-if';
import { isBroken, type Reading } from '../documents/document';
import { languageOf, type Session } from '../session';

const messages = {
  gone: tr('The files no longer describe this whole cluster. Your values are kept.'),
  broken: tr('{file} has a syntax error. Correct it to go on. Your values are kept.'),
  noNumber: tr('The value of `{name}` must be a number that is not negative.'),
  noName: tr('`{name}` cannot be changed. Use one of: {names}.'),
};

/**
 * Answers `regionwise/whatIf` with the *Capacity* tab for other values. Returns null if cancelled or the document is
 * closed.
 */
export async function whatIf(
  session: Session,
  { uri, cluster: id, wanted: values = {}, form = 'what-if', stage }: WhatIfParams,
  token: CancellationToken,
): Promise<WhatIfAnswer | null> {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const language = languageOf(session, uri);
  const reading = session.documents.read(document);
  if (token.isCancellationRequested) return null;
  const clusters = [...reading.clusters, ...reading.analysis.clusters];
  const found = clusters.find((one) => id === undefined || clusterId(one) === id);
  const trial = readTrial(reading, found, values, language);
  if ('problem' in trial) return trial;
  const { cluster, wanted } = trial;
  const asked = { path: cluster.path, language, cluster: clusterId(cluster), wanted, form, stage };
  const html = await session.longWork.do({ work: 'whatIf', asked, document, token });
  return html === undefined ? null : { html };
}

/** Validates the cluster and the values to try. Refuses a file with a syntax error, which may describe a partial cluster. */
export function readTrial(
  { analysis }: Reading,
  cluster: Cluster | undefined,
  values: WantedValues,
  language: Language,
): { readonly cluster: Cluster; readonly wanted: Wanted } | { readonly problem: string } {
  const format = formatIn(language);
  const paths = cluster && [...filesAbout(cluster, analysis), planPath(cluster.path)];
  const broken = analysis.files.find(
    (file) => isBroken(file) && (paths?.includes(file.path) ?? !file.companion),
  );
  if (broken !== undefined)
    return {
      problem: format(messages.broken, { file: broken.path.slice(broken.path.lastIndexOf('/') + 1) }),
    };
  if (cluster === undefined || cluster.fragment) return { problem: format(messages.gone) };
  const refusal = unanswerable(cluster, analysis);
  if (refusal !== undefined) return { problem: render(refusal, language) };
  const wanted: Record<string, number> = {};
  for (const [name, given] of Object.entries(values)) {
    if (!whatIfKeys.some((key) => key === name))
      return { problem: format(messages.noName, { name, names: whatIfKeys.join(', ') }) };
    const value = typeof given === 'string' && given.trim() !== '' ? Number(given) : given;
    if (typeof value !== 'number' || !Number.isFinite(value) || value < 0)
      return { problem: format(messages.noNumber, { name }) };
    wanted[name] = value;
  }
  return { cluster, wanted };
}
