/** Applies what the `KeySpec` of each key says about it to one plan: whether the key is given, missing or idle. */

import { entries, resolve } from '../../../base/text/tree/walk';
import type { Cluster } from '../../cluster/cluster';
import { childOf, type KeyNode, type KeySpec } from '../schema/key-spec';
import { planNodeAt } from './entries';
import { keyPath, planKeyAt } from './key-paths';
import { planKeys, planTree } from './keys';
import type { Plan } from './plan';
import { TypedMapReader } from './reader';

const outrankingSpecs = planKeys.filter(({ outranks }) => outranks);
const formulaSpecs = planKeys.filter(({ formula }) => formula);

/** Returns the keys beside which `key` is ignored, the strongest first. */
export function keysOutranking(key: string): string[] {
  return outrankingSpecs.flatMap(({ path, outranks }) => (outranks?.includes(key) ? path : []));
}

/** Returns a field of a key's specification, or else of the nearest parent that has it. The key may lack its `[]`. */
export function inheritedField<Field extends keyof KeySpec>(key: string, field: Field) {
  let node: KeyNode | undefined = planTree;
  let value: KeySpec[Field] | undefined;
  for (const step of keyPath(key, false)) {
    if (typeof step === 'string') node = childOf(node?.item ?? node, step);
    value = node?.spec?.[field] ?? value;
  }
  return value;
}

/** Returns true if the plan file has a value for the key that is not empty and could be read. */
function isWritten(plan: Plan | undefined, key: string): boolean {
  const steps = key.split('.');
  const node = resolve(planNodeAt(plan?.root, steps));
  if (node === undefined) return false;
  if (node.kind === 'sequence') return node.items.length > 0;
  if (node.kind === 'map' && planKeyAt(steps)?.spec?.type.kind === 'map') return entries(node).length > 0;
  return !plan?.unread.some((value) => !value.isAmbiguous && `${value.key}.`.startsWith(`${key}.`));
}

/** Returns true if the files meet one entry of `needs`. */
export function meetsNeed(cluster: Cluster, plan: Plan | undefined, need: string): boolean {
  const { workload, observed } = plan ?? {};
  return need.split('|').some((key) => {
    if (key === 'workload.qps') return (workload?.qps ?? observed?.qps) !== undefined;
    if (key !== 'workload.data') return isWritten(plan, key);
    const amount = workload?.data ?? workload?.tables[0] ?? observed?.regions ?? observed?.storeUsed;
    return (amount ?? cluster.running) !== undefined;
  });
}

/** Returns the other key that makes a key idle, because it is missing or outranks it. */
export function idleCauseOf(cluster: Cluster, plan: Plan | undefined, { path, needs }: KeySpec) {
  const missing = needs?.find((need) => !meetsNeed(cluster, plan, need))?.split('|')[0];
  const other = missing ?? keysOutranking(path).find((key) => isWritten(plan, key));
  return other === undefined ? undefined : { other, isMissing: missing !== undefined };
}

/** Returns true if the plan lacks a key that would not be idle in it. */
export function lacksKey(cluster: Cluster, plan: Plan | undefined, key: string): boolean {
  const spec = planKeys.find(({ path }) => path === key);
  return spec !== undefined && !isWritten(plan, key) && idleCauseOf(cluster, plan, spec) === undefined;
}

/** Returns the quantities with which keys of the plan replace formulas. */
export function statedFormulas(plan: Plan | undefined) {
  return formulaSpecs.flatMap(({ path, type, formula: name }) => {
    const steps = path.split('.');
    const key = steps.pop() ?? '';
    const reader = steps.reduce((map, step) => map.nested(step), new TypedMapReader(plan?.root, planTree));
    const value = type.kind === 'quantity' ? reader.quantity(key, type.dimension)?.value : undefined;
    return name && value ? { name, value } : [];
  });
}
