/** Builds the edits that keep a plan's measurements true when the cluster changes. */

import { sum } from '../../base/collections/sum';
import { replaceScalar } from '../../base/text/edit/edit';
import type { Edit, YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, find, resolve } from '../../base/text/tree/walk';
import { numberPattern } from '../../base/units/exact';
import type { Instance } from '../../input/cluster/cluster';
import type { Observed, Plan } from '../../input/formats/plan/plan';
import type { Description } from '../../model/description/describe';
import { componentOf, instancesOf, roleOf } from '../../model/sizing/components';
import { coresOf } from '../../model/sizing/core-pools';

/**
 * Returns edits that rescale the observed values. They are means over the nodes, so more nodes give a lower mean.
 * `changed` has the models of the new nodes, or with a `sign` of -1 the nodes that leave. Each new machine has its
 * own list, because the nodes in one list share the cores of their host.
 */
export function rescaleObserved(
  { demand }: Description,
  changed: readonly (readonly Instance[])[],
  sign: 1 | -1,
): Edit[] {
  const { cluster, plan } = demand.subject;
  const tiflash = instancesOf(cluster, 'tiflash-compute').length > 0 ? 'tiflash-compute' : 'tiflash';
  const keys = [
    ['storeUsed', 'tikv'],
    ['tikvCpu', 'tikv'],
    ['tidbCpu', 'tidb'],
    ['tiflashCpu', tiflash],
    ['tiflashDiskBandwidth', tiflash],
    ['tiflashNetwork', tiflash],
  ] as const;
  return keys.flatMap(([key, component]) => {
    const usual = demand.sheet.value(`${roleOf(component)}_node_cores`)?.mid ?? 1;
    const weight = (nodes: readonly Instance[]) =>
      key.endsWith('Cpu') ? sum(coresOf(nodes).map((cores) => cores ?? usual)) : nodes.length;
    const before = weight(instancesOf(cluster, component));
    const added =
      sign * sum(changed.map((nodes) => weight(nodes.filter((node) => componentOf(node) === component))));
    return added === 0 ? [] : scaleObserved(plan, key, before / (before + added));
  });
}

/** Returns edits that multiply a measurement and both ends of its range. Empty if the plan lacks the measurement. */
export function scaleObserved(plan: Plan | undefined, key: keyof Observed, factor: number): readonly Edit[] {
  return scaleNumbers(find(asMap(find(plan?.root, 'observed')?.value), key)?.value, factor);
}

/** Scales each number and rounds it down to four digits, so that rounding never takes an accepted cluster over a limit. */
function scaleNumbers(source: YamlNode | undefined, factor: number): readonly Edit[] {
  const node = resolve(source);
  if (node?.kind !== 'scalar') {
    const inner = asSequence(node)?.items ?? asMap(node)?.pairs.map(({ value }) => value) ?? [];
    return inner.flatMap((one) => scaleNumbers(one, factor));
  }
  const text = node.text.replace(new RegExp(numberPattern.source), (digits) => {
    const value = Number(digits.replace(/[_,]/g, '')) * factor;
    const step = 10 ** (Math.floor(Math.log10(value)) - 3);
    return value > 0 ? String(Number((Math.floor(value / step + 1e-9) * step).toPrecision(4))) : digits;
  });
  return node.style === 'plain' ? [{ at: source ?? node, newText: text }] : replaceScalar(node, text);
}
