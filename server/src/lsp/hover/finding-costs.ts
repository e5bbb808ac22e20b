/** Has the worker judge the cost of findings ahead of their hovers, so that no hover waits for it. */

import { absolute, type Finding, remembered } from '#core/base';
import { mayCostQuorum, mayHaveCost } from '#core/editor';
import { severities } from '#core/model';
import type { DocumentAnalysis, OpenDocument } from '../documents/document';
import { languageOf, type Session } from '../session';
import type { JobAnswerOf } from '../work/jobs';

export type KnownCost = JobAnswerOf<'findingCost'> | undefined;

/** The number of findings that are judged unasked. The first hover of any other finding starts its job. */
const maxPrepared = 8;

/** The time after an edit in which the lenses and the hints ask for their jobs, which go first. */
const pauseMs = 500;

/** The costs of one text. An entry is undefined while its job runs. */
const costsOf = remembered((_: DocumentAnalysis) => new Map<string, KnownCost>());

/** Returns the findings with those on a quorum first, and then by severity. */
export function worstFirst(findings: readonly Finding[]): Finding[] {
  const rankOf = (finding: Finding) => (mayCostQuorum(finding) ? 0 : severities.indexOf(finding.severity));
  return [...findings].sort((a, b) => rankOf(a) - rankOf(b));
}

/** Returns the cost of a finding if it is known. Otherwise starts its job, for a later hover. */
export function knownCost(session: Session, document: OpenDocument, finding: Finding): KnownCost {
  const reading = session.documents.read(document);
  if (reading.hasSyntaxError || !mayHaveCost(finding)) return undefined;
  const language = languageOf(session, document.uri);
  const params = { path: document.path, language, code: finding.code, offset: absolute(finding.at).from };
  const [costs, key] = [costsOf(reading), JSON.stringify(params)];
  if (costs.has(key)) return costs.get(key);
  costs.set(key, undefined);
  session.jobRunner
    .run({ job: 'findingCost', params, document, purpose: key })
    .then((cost) => costs.set(key, cost))
    .catch((error: unknown) => session.log.report('findingCost', error));
  return undefined;
}

/** Judges the worst findings one by one, while the worker has nothing else to do and the text stays the same. */
export function prepareCosts(session: Session, document: OpenDocument): void {
  const reading = session.documents.read(document);
  const isCurrent = () => session.documents.has(document) && document.currentReading === reading;
  const prepare = async () => {
    for (const finding of worstFirst(reading.findings.filter(mayHaveCost)).slice(0, maxPrepared)) {
      await session.jobRunner.whenIdle();
      if (isCurrent()) knownCost(session, document, finding);
    }
  };
  if (!session.client.showsHovers || reading.findings.length === 0) return;
  session.host.after(pauseMs, () => {
    if (isCurrent()) prepare().catch((error: unknown) => session.log.report('findingCost', error));
  });
}
