import type { CancellationToken } from 'vscode-languageserver';
import { formatIn, type Language, render, tr } from '#core/base';
import { maxHorizonMonths, type WantedFor } from '#core/commands';
import { whatIfKeys } from '#core/generate';
import { type Cluster, clusterId } from '#core/input';
import { remedyKinds } from '#core/model';
import { filesAbout, openIn, overlaySources, planPath } from '#core/workspace';
import {
  designStages,
  hopsStage,
  type ProposalParams,
  type WantedValues,
  type WhatIfAnswer,
  type WhatIfParams,
} from '../../protocol/what-if';
import { readAlternatives } from '../documents/alternatives';
import { readBoughtVersion } from '../documents/deployed';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { fileHasSyntaxError } from '../documents/syntax-error';
import { languageOf, type Session } from '../session';
import { clustersWithId } from '../work/document-clusters';
import type { Alternatives } from '../work/proposal/alternatives';
import type { Tried } from '../work/proposal/tried';
import { canReadHistory } from './import';
import { KeptAnswers } from './kept-answers';

const messages = {
  gone: tr('The files no longer describe this whole cluster. Your values are kept.'),
  broken: tr('{file} has a syntax error. Correct it to go on. Your values are kept.'),
  noNumber: tr('The value of `{name}` must be a number that is not negative.'),
  noName: tr('`{name}` cannot be changed. Use one of: {names}.'),
};

const lastAlternatives = new WeakMap<OpenDocument, readonly [cluster: string, Alternatives]>();

/** Only the files that were asked about last have kept answers, so that the limit holds for the whole server. */
const keptAnswers = new KeptAnswers();

/**
 * Answers `regionwise/whatIf`: returns the report's tab *Capacity* or *Design*, computed with the values that the user is trying.
 * `form` is the id of the HTML element that holds the controls. `stage` selects a part of the answer, which is faster
 * to compute than the whole. Returns null if the request is cancelled or the document is closed.
 */
export async function whatIf(
  session: Session,
  {
    uri,
    cluster: wantedClusterId,
    wanted: values = {},
    form = 'what-if',
    stage,
    shown,
    isForeseen,
  }: WhatIfParams,
  token: CancellationToken,
): Promise<WhatIfAnswer | null> {
  const document = session.documents.get(uri);
  if (document === undefined) return null;
  const language = languageOf(session, uri);
  const reading = session.documents.read(document);
  if (token.isCancellationRequested) return null;
  const validated = validateWhatIf(
    reading,
    clustersWithId(reading.analysis, document.path, wantedClusterId)[0],
    values,
    language,
  );
  if ('problem' in validated) return validated;
  const { cluster, wanted } = validated;
  const clusterParams = { path: cluster.path, language, cluster: clusterId(cluster) };
  const request = { document, token, yieldsToOthers: isForeseen === true };
  const designStage = stage === hopsStage ? stage : designStages.find((one) => one === stage);
  if (designStage !== undefined) {
    // The drawing of an edit must not wait for files, so it uses the alternatives that were read last.
    const [lastCluster, last] = lastAlternatives.get(document) ?? [];
    const alternatives =
      ((designStage === 'drawing' || designStage === hopsStage) &&
        lastCluster === clusterId(cluster) &&
        last) ||
      (await readAlternatives(session, document, cluster));
    lastAlternatives.set(document, [clusterId(cluster), alternatives]);
    const params = { ...clusterParams, wanted, alternatives, form, stage: designStage, shown: shown ?? {} };
    return (await session.jobRunner.run({ job: 'designTab', params, ...request })) ?? null;
  }
  if (stage === 'plan') {
    const bought = await readBoughtVersion(session, document);
    const offersHistory = canReadHistory(session, document, cluster);
    const params = { ...clusterParams, wanted, values, shown: shown ?? {}, form, bought, offersHistory };
    const html = await session.jobRunner.run({ job: 'purchasePlan', params, ...request });
    return html === undefined ? null : { html };
  }
  const jobParams = {
    ...clusterParams,
    wanted,
    form,
    stage: stage === 'bars' || stage === 'verdict' ? stage : undefined,
  };
  const compute = async () => {
    const html = await session.jobRunner.run({ job: 'whatIf', params: jobParams, ...request });
    return html === undefined ? undefined : { html };
  };
  return (await keptAnswers.answer(reading, jobParams, compute)) ?? null;
}

/** Validates the proposal of a report or a simulation, if it has one. */
export function validateTried(
  session: Session,
  document: OpenDocument,
  proposal: ProposalParams['proposal'],
): { readonly tried?: Tried; readonly problem?: string } {
  if (!proposal) return {};
  const reading = session.documents.read(document);
  const language = languageOf(session, document.uri);
  const validated = validateWhatIf(
    reading,
    clustersWithId(reading.analysis, document.path, proposal.cluster)[0],
    proposal.wanted ?? {},
    language,
  );
  if ('problem' in validated) return validated;
  const { cluster, wanted } = validated;
  return { tried: { path: cluster.path, cluster: clusterId(cluster), wanted } };
}

/**
 * Validates the cluster and the values to try. Refuses a file with a syntax error, because only a part of it may have
 * been read.
 */
export function validateWhatIf(
  { analysis }: DocumentAnalysis,
  cluster: Cluster | undefined,
  { edits: editLines = '', ...values }: WantedValues,
  language: Language,
): { readonly cluster: Cluster; readonly wanted: WantedFor } | { readonly problem: string } {
  const format = formatIn(language);
  const clusterPaths = cluster && [
    ...filesAbout(cluster, analysis),
    ...overlaySources(cluster, analysis),
    planPath(cluster.path),
  ];
  // Look for a syntax error in the cluster's files. If the cluster no longer exists, look only in the document itself.
  // (`file.companion` is true for the document's related files.)
  const brokenFile = analysis.files.find(
    (file) => fileHasSyntaxError(file) && (clusterPaths?.includes(file.path) ?? !file.companion),
  );
  if (brokenFile !== undefined)
    return {
      problem: format(messages.broken, { file: brokenFile.path.slice(brokenFile.path.lastIndexOf('/') + 1) }),
    };
  if (cluster === undefined || cluster.fragment) return { problem: format(messages.gone) };
  const answerable = openIn(analysis, cluster);
  if (!answerable.ok) return { problem: render(answerable.problem, language) };
  const edits = String(editLines)
    .split('\n')
    .filter((line) => line.trim() !== '');
  const withEdits = edits.length > 0 && { edits };
  const remedy = remedyKinds.find((kind) => kind === values.remedy);
  const horizon = Number(values.horizon);
  const period = Number.isInteger(horizon) && horizon >= 0 && horizon <= maxHorizonMonths && { horizon };
  if (remedy !== undefined && Object.keys(values).length === (period ? 2 : 1))
    return { cluster, wanted: { remedy, ...period, ...withEdits } };
  const wanted: Record<string, number> = {};
  for (const [name, rawValue] of Object.entries(values)) {
    if (!whatIfKeys.some((key) => key === name))
      return { problem: format(messages.noName, { name, names: whatIfKeys.join(', ') }) };
    const value = typeof rawValue === 'string' && rawValue.trim() !== '' ? Number(rawValue) : rawValue;
    if (typeof value !== 'number' || !Number.isFinite(value) || value < 0)
      return { problem: format(messages.noNumber, { name }) };
    wanted[name] = value;
  }
  return { cluster, wanted: { ...wanted, ...withEdits } };
}
