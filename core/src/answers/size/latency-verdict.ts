/** The modelled latency against `objectives.p99`, in the same words for `size` and the lens. */

import { type Message, message, type Template } from '../../base/messages/message';
import type { Interval } from '../../base/units/quantity';
import { printFigure, printFigureInterval } from '../../engines/formula/derivation';
import type { Resource } from '../../model/results/resource';
import type { Use } from '../../model/results/size-result';

const said = {
  met: { en: '✓ p99 of about {got}, wanted {wanted}', 'zh-cn': '✓ p99 约为 {got}，目标为 {wanted}' },
  missed: { en: '✕ p99 of about {got}, wanted {wanted}', 'zh-cn': '✕ p99 约为 {got}，目标为 {wanted}' },
  open: { en: '? p99 of about {got} may miss {wanted}', 'zh-cn': '? p99 约为 {got}，不一定能达到 {wanted}' },
  overloaded: {
    en: '✕ no p99 of {wanted}: the nodes cannot carry the load',
    'zh-cn': '✕ p99 无法达到 {wanted}：现有节点承载不了该负载',
  },
  nearlyFull: {
    en: '? p99 may miss {wanted}: the CPUs may be full',
    'zh-cn': '? p99 不一定能达到 {wanted}：CPU 可能跑满',
  },
  unknown: { en: '? p99 is not known without workload.qps', 'zh-cn': '? 未给出 workload.qps，无法估算 p99' },
} satisfies Readonly<Record<string, Template>>;

/** What queries wait for. */
const queued: readonly Resource[] = ['cpu', 'iops', 'disk-bandwidth', 'network', 'timestamps'];

/** Times in ms; `use`: of the busiest CPUs, as a share. Met or missed only if the whole interval is. */
export function latencyVerdict(
  wanted: Interval,
  p99: Interval | undefined,
  use: Interval | undefined,
  uses: readonly Use[],
): Message {
  const args = { wanted: printFigure(wanted.mid, 'ms') };
  const isFull = uses.some((one) => one.use >= 1 && queued.includes(one.resource));
  if (isFull || (use?.mid ?? 0) >= 1) return message(said.overloaded, args);
  if (p99 === undefined || use === undefined) return message(said.unknown);
  const told = { ...args, got: printFigureInterval(p99, 'ms') };
  if (p99.low > wanted.high) return message(said.missed, told);
  if (use.high >= 1) return message(said.nearlyFull, args);
  return message(p99.high <= wanted.mid ? said.met : said.open, told);
}
