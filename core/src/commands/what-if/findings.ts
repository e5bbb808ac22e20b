/** The errors and warnings that a change brings. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import type { Finding, Severity } from '../../base/findings/finding';
import { render } from '../../base/messages/message';
import { clusterTroubles } from '../../check/analyse';
import type { Draft } from '../../generate/what-if/draft';
import type { ProspectOptions } from './prospects';

export interface WhatIfFinding {
  readonly severity: Severity;
  readonly code: string;
  readonly message: string;
}

const troublesOf = remembered(({ cluster, workspace }: Draft, today: string) =>
  clusterTroubles(cluster, workspace, today || undefined),
);

/** One for each rule that finds something only afterwards, or something worse. The figures in a message may differ. */
export function newFindings(
  before: Draft,
  after: Draft,
  { language, today }: ProspectOptions,
): WhatIfFinding[] {
  const kindOf = ({ code, severity }: Finding) => `${severity} ${code}`;
  const known = new Set(
    troublesOf(before, today).flatMap((finding) => [
      kindOf(finding),
      kindOf({ ...finding, severity: 'warning' }),
    ]),
  );
  const added = troublesOf(after, today).filter((finding) => !known.has(kindOf(finding)));
  return [...groupBy(added, kindOf).values()]
    .map(([{ severity, code, message }]) => ({ severity, code, message: render(message, language) }))
    .sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error'));
}
