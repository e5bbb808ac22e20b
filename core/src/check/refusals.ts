/** Says which findings mean that a file cannot be deployed, and to which files they do not apply. */

import type { Finding } from '../base/findings/finding';
import type { ParsedFile } from '../base/text/tree/node';

/**
 * Matches the codes of the errors for which TiUP or Kubernetes refuses to deploy. Other errors appear when the servers
 * start, or later.
 */
export const refusedCodes = /^(?:yaml|tiup|operator)\//;

/** The last line of a topology that exists only in memory, in the place of pasted output. */
export const pasteMark = '# Made from pasted output, and never deployed.\n';

/** Returns whether a finding refuses pasted output, as for a masked address. That cluster already runs. */
export function refusesPaste({ code, severity }: Finding, { text }: ParsedFile): boolean {
  return (
    text.endsWith(pasteMark) &&
    (severity === 'error' ? refusedCodes.test(code) : code === 'tiup/blank-address')
  );
}
