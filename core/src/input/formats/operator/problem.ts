/** Creates the findings about a manifest. */

import type { Finding, Fix } from '../../../base/findings/finding';
import { newFinding, type Severity } from '../../../base/findings/finding';
import type { Arguments, Template } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

/** Returns an error at `at`. `upstreamPath` is spelled as the API server or TiDB Operator spells it. */
export function problem(
  code: string,
  at: Place,
  template: Template,
  args: Arguments,
  upstreamPath: string,
  fixes: readonly Fix[] = [],
): Finding {
  return newFinding(code, 'error', at, template, { args, upstreamPath, fixes });
}

/** Returns a warning about a manifest that passes all validation but harms a running cluster. */
export function risk(
  code: string,
  at: Place,
  template: Template,
  args: Arguments = {},
  severity: Severity = 'warning',
): Finding {
  return newFinding(code, severity, at, template, { args, topic: code });
}
