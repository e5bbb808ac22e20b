/** Helpers for editing a topology's plan file. */

import { syntaxFindings } from '../../../base/findings/syntax';
import { checkEdits } from '../../../base/text/edit/checked-edits';
import { setPath } from '../../../base/text/edit/edit';
import { doubleQuoted, type EditValue, pairLines } from '../../../base/text/edit/render';
import { parseFile } from '../../../base/text/parse';
import { savedPath } from '../../../base/text/rendered-path';
import type { Edit } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, find, mapAt } from '../../../base/text/tree/walk';
import type { Plan } from './plan';

/** A temporary value that is inserted with a new key. Its position shows where the real value belongs. */
const placeholder = 'REGIONWISE_VALUE';

/** Returns the path of a topology's plan: `topology.plan.yaml` for `topology.yaml`. */
export function planPath(topologyPath: string): string {
  return savedPath(topologyPath).replace(/(?:\.ya?ml)?$/i, '.plan.yaml');
}

/**
 * Returns the edits that set a top-level key. If there is no plan yet, they apply to an empty file, which the editor
 * creates.
 */
export function setPlanKey(
  topologyPath: string,
  plan: Plan | undefined,
  key: string,
  value: EditValue,
): readonly Edit[] {
  if (plan?.root !== undefined) return setPath(plan.root, [key], value);
  const block = { path: planPath(topologyPath), text: '', start: 0 };
  return [{ at: { block, from: 0, to: 0 }, newText: `${pairLines(key, value, 0, '\n')}\n` }];
}

/**
 * Prepares a plan's text so that the user can type the value of a key such as `workload.data`. Adds the key if it is
 * missing. Returns the text and the cursor's offset, or undefined on failure.
 */
export function withPlanKey(text: string, key: string): { text: string; offset: number } | undefined {
  const path = key.split('.');
  const file = parseFile('plan.yaml', text);
  const root = asMap(file.documents[0]?.root);
  const parent = mapAt(root, ...path.slice(0, -1));
  const existingValue = find(parent, path.at(-1) ?? '')?.value;
  if (existingValue !== undefined) return { text, offset: absolute(existingValue).to };
  const editResult = root && checkEdits(setPath(root, path, placeholder), [file]);
  const textWithPlaceholder = (editResult?.ok && editResult.result[0]?.after) || text;
  const offset = textWithPlaceholder.indexOf(placeholder);
  return offset < 0 ? undefined : { text: textWithPlaceholder.replace(placeholder, ''), offset };
}

/** Returns whether a text has a syntax error or is not a map, so that it cannot be edited safely. */
export function isBrokenPlan(text: string): boolean {
  const parsed = parseFile('plan.yaml', text);
  const root = parsed.documents[0]?.root;
  return (
    (root !== undefined && root.kind !== 'map') ||
    syntaxFindings(parsed, false).some(({ severity }) => severity === 'error')
  );
}

/** Converts a quantity that the user typed to a YAML scalar. Adds quotes only if they are needed. */
export function quantityText(text: string): string {
  return /^[\p{L}\d][\p{L}\w ./%]*$/u.test(text) ? text : doubleQuoted(text);
}
