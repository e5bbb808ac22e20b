/** Writes into the plan of a topology. */
import { syntaxFindings } from '../../../base/findings/syntax';
import { applyEdits, lineBreakOf, setPath } from '../../../base/text/edit/edit';
import { doubleQuoted, type EditValue, pairLines, stringText } from '../../../base/text/edit/render';
import { parseFile } from '../../../base/text/parse';
import type { Edit, MapNode, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, find } from '../../../base/text/tree/walk';
import type { Plan } from './plan';

/** Stands for a value while its key is written. */
const mark = 'REGIONWISE_VALUE';
const quotedMark = /(["']?)REGIONWISE_VALUE\1/;

/** The path of the plan that belongs to a topology: `topology.yaml` has `topology.plan.yaml` beside it. */
export function planPath(topologyPath: string): string {
  return topologyPath.replace(/(?:\.ya?ml)?$/i, '.plan.yaml');
}

/** Sets a top-level key. Without a plan, the edit is to an empty file, which the editor creates. */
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

/** A plan's text with a key such as `workload.data`, and the offset at which to type its value. Undefined if it cannot be added. */
export function withPlanKey(text: string, key: string): { text: string; offset: number } | undefined {
  const path = key.split('.');
  const root = asMap(parseFile('plan.yaml', text).documents[0]?.root);
  const parent = path.slice(0, -1).reduce((map, name) => asMap(find(map, name)?.value), root);
  const value = find(parent, path.at(-1) ?? '')?.value;
  if (value !== undefined) return { text, offset: absolute(value).to };
  const marked = root === undefined ? text : applyEdits(text, setPath(root, path, mark));
  const offset = marked.indexOf(mark);
  return offset < 0 ? undefined : { text: marked.replace(mark, ''), offset };
}

/**
 * A plan's text with a value, which is YAML on one line. All else stays as it is written. Undefined if an alias, a list
 * or a scalar is in the way.
 */
export function withPlanValue(text: string, path: readonly string[], yaml: string): string | undefined {
  const root = asMap(parseFile('plan.yaml', text).documents[0]?.root);
  if (root === undefined) {
    const lineBreak = lineBreakOf(text);
    const lead = text === '' || text.endsWith('\n') ? '' : lineBreak;
    return withPlanValueAtEnd(text + lead, path, yaml, lineBreak);
  }
  let map: MapNode | undefined = root;
  for (const key of path.slice(0, -1)) {
    const below: YamlNode | undefined = find(map, key)?.value;
    // An edit behind an alias would change the other keys that use its anchor.
    if (below?.kind === 'alias') return undefined;
    map = asMap(below);
  }
  const marked = applyEdits(text, setPath(root, path, mark));
  return marked.includes(mark) ? marked.replace(quotedMark, () => yaml) : undefined;
}

function withPlanValueAtEnd(text: string, path: readonly string[], yaml: string, lineBreak: string): string {
  const keys = path.map((key, depth) => `${'  '.repeat(depth)}${stringText(key)}:`);
  return `${text}${keys.join(lineBreak)} ${yaml}${lineBreak}`;
}

/** Whether a text has a syntax error, or holds something other than keys. Nothing can be written into it safely. */
export function isBrokenPlan(text: string): boolean {
  const parsed = parseFile('plan.yaml', text);
  const root = parsed.documents[0]?.root;
  return (
    (root !== undefined && root.kind !== 'map') ||
    syntaxFindings(parsed, false).some(({ severity }) => severity === 'error')
  );
}

/** A typed quantity as YAML: without quotes if it needs none. */
export function quantityText(text: string): string {
  return /^[\p{L}\d][\p{L}\w ./%]*$/u.test(text) ? text : doubleQuoted(text);
}
