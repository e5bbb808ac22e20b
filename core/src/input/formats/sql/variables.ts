/** Reads the system variables that an SQL file sets for the whole cluster. An assignment that TiDB refuses sets nothing. */

import type { Finding } from '../../../base/findings/finding';
import { holdsSecret } from '../../../base/secrets/in-tree';
import { secretsInText } from '../../../base/secrets/patterns/in-text';
import type { Block, Place } from '../../../base/text/tree/node';
import type { Assignment } from '../../cluster/variables';
import { type SystemVariable, systemVariable } from '../../schemas/variables/catalogue';
import { globalAssignments, type WrittenAssignment } from './set-global';
import type { Token } from './tokens';
import { readOnlyFinding, refusalOf, unreadValueFinding } from './variable-findings';

export interface ReadVariables {
  /** The last assignment to each variable. */
  readonly assignments: readonly Assignment[];
  readonly findings: readonly Finding[];
}

/** Reads the assignments. `lookAlikesAt` reports the characters at a place that only look like signs of SQL. */
export function readVariables(
  block: Block,
  tokens: readonly Token[],
  lookAlikesAt: (at: Place) => readonly Finding[],
): ReadVariables {
  const last = new Map<string, Assignment>();
  const findings: Finding[] = [];
  for (const written of /global/i.test(block.text) ? globalAssignments(block, tokens) : []) {
    const [name, { at }] = [written.name.text.toLowerCase(), written];
    const variable = systemVariable(name);
    // mysqldump sets these for MySQL's replication, and switches MySQL's logs off and on again.
    if (name.startsWith('gtid_') || (written.isForMysql && (variable === undefined || variable.isNoop)))
      continue;
    const lookAlikes = lookAlikesAt({ ...at, from: written.name.at.from });
    for (const finding of lookAlikes)
      findings.push({ ...finding, code: 'variables/bad-value', severity: 'warning' });
    if (lookAlikes.length > 0) continue;
    const refusal = refusalOf(written, variable);
    findings.push(...(refusal ? [refusal] : unreadValueFinding(written, variable)));
    if (!refusal) last.set(name, { name, value: shownValue(written, variable), path: block.path, at });
  }
  const assignments = [...last.values()];
  return { assignments, findings: [...findings, ...assignments.flatMap(readOnlyFinding)] };
}

/** Returns the value, or `***` if it has a secret. No model needs such a value, and so no answer can print it. */
function shownValue({ name, value }: WrittenAssignment, variable?: SystemVariable): string | undefined {
  if (!value || (variable !== undefined && variable.type !== 'word')) return value;
  const statement = `${name.text} = ${JSON.stringify(value)}`;
  return holdsSecret(name.text, value) || secretsInText(statement).length > 0 ? '***' : value;
}
