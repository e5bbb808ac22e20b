/** Creates the findings about a TiDB Operator manifest. */

import type { Finding, Fix } from '../../../base/findings/finding';
import { newFinding, type Severity } from '../../../base/findings/finding';
import type { MessageArguments, Template } from '../../../base/messages/message';
import type { Place } from '../../../base/text/tree/node';

/** Returns an error at the place `at`. `upstreamPath` is the field's path as the API server or TiDB Operator prints it. */
export function manifestError(
  code: string,
  at: Place,
  template: Template,
  args: MessageArguments,
  upstreamPath: string,
  fixes: readonly Fix[] = [],
): Finding {
  return newFinding(code, 'error', at, template, { args, upstreamPath, fixes });
}

/** Returns a finding, by default a warning, about a manifest that passes all validation but harms a running cluster. */
export function manifestRisk(
  code: string,
  at: Place,
  template: Template,
  args: MessageArguments = {},
  severity: Severity = 'warning',
): Finding {
  return newFinding(code, severity, at, template, { args, topic: code });
}
