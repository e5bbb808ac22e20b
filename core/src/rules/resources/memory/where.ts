import { type Message, message, tr } from '../../../base/messages/message';
import type { MemoryShortage } from './shortages';

const messages = {
  machines: tr('{count} machines'),
  pods: tr('{count} Pods'),
  worst: tr('{scope} (the worst of {count})'),
  tenants: tr('{where}, counting other clusters'),
};

/** Names the machines or Pods that the first shortage's figures apply to, such as `10.0.1.3` or `9 machines`. */
export function whereOf(shortages: readonly [MemoryShortage, ...MemoryShortage[]]): Message | string {
  const [{ budget, taker, bytes, ofBytes }] = shortages;
  const { scope, tenants } = budget;
  const count = new Set(shortages.map((one) => one.budget)).size;
  const all = taker.instance.host === undefined ? messages.pods : messages.machines;
  const areEqual = shortages.every((one) => one.bytes === bytes && one.ofBytes === ofBytes);
  const where = count === 1 ? scope : message(areEqual ? all : messages.worst, { scope, count });
  return tenants === undefined ? where : message(messages.tenants, { where });
}
