import { type Message, message, tr } from '../../../base/messages/message';
import type { MemoryShortage } from './shortages';

const messages = {
  machines: tr('each of {count} machines'),
  pods: tr('each of {count} Pods'),
  worst: tr('{scope} (the worst of {count})'),
  numa: tr('{where}, where numa_node {nodes} binds the memory of a TiKV'),
  tenants: tr('{where}, counting other clusters'),
};

/**
 * Describes where memory is short: `10.0.1.3`, `each of 9 machines` if all have the same figures, or else `10.0.1.3 (the worst
 * of 9)`.
 */
export function shortageScopeText(
  shortages: readonly [MemoryShortage, ...MemoryShortage[]],
): Message | string {
  const [{ budget, mainConsumer, bytes, availableBytes, capped }] = shortages;
  // `scope` names the machine or Pod. `tenants` are the processes of other clusters on it.
  const { scope, tenants } = budget;
  const count = new Set(shortages.map((one) => one.budget)).size;
  // `mainConsumer` is the process that uses the most memory or exceeds its own limit. Without a host, it is a Pod.
  const countTemplate = mainConsumer.instance.host === undefined ? messages.pods : messages.machines;
  const haveSameFigures = shortages.every(
    (one) => one.bytes === bytes && one.availableBytes === availableBytes,
  );
  const where =
    count === 1 ? scope : message(haveSameFigures ? countTemplate : messages.worst, { scope, count });
  if (capped?.numaNodes) return message(messages.numa, { where, nodes: capped.numaNodes });
  return tenants === undefined ? where : message(messages.tenants, { where });
}
