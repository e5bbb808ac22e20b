/** Reports values under `resource_control` that systemd cannot parse, and therefore ignores. */

import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { mapAt } from '../../base/text/tree/walk';
import { parseCpuQuota, parseSystemdBandwidth, parseSystemdSize } from '../../base/units/bytes';
import { valueFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { cachedInstanceCheck, instancesOf, topologySectionOf, writtenScalarAt } from './instances';

/** The syntax that systemd accepts for one limit. */
interface Form {
  readonly field: string;
  readonly accepts: (text: string) => boolean;
  /** Examples of valid values, for the message. */
  readonly wanted: string;
  /** Returns the intended value for a text that is nearly right. */
  readonly correct?: (text: string) => string;
}

const isPercentage = (text: string) => parseCpuQuota(text) !== undefined;
const isSize = (text: string) => parseSystemdSize(text) !== undefined;
/** Returns true for a device with a bandwidth, such as `/dev/sda 100M`. */
const isBandwidth = (text: string) => parseSystemdBandwidth(text) !== undefined;

/** The accepted form of each limit. Source: `systemd.resource-control(5)`. */
const forms: readonly Form[] = [
  {
    field: 'memory_limit',
    accepts: (text) => isSize(text) || isPercentage(text) || text.trim() === 'infinity',
    wanted: '16G, 50%, infinity',
    correct: (text) =>
      text.replace(/^\s*([\d.]+)\s*([kmgt])i?b?\s*$/i, (_, size, unit) => `${size}${unit.toUpperCase()}`),
  },
  { field: 'cpu_quota', accepts: isPercentage, wanted: '800%' },
  { field: 'io_read_bandwidth_max', accepts: isBandwidth, wanted: '/dev/nvme0n1 500M' },
  { field: 'io_write_bandwidth_max', accepts: isBandwidth, wanted: '/dev/nvme0n1 500M' },
];

export const resourceControl: Rule = {
  code: 'tiup/resource-control',
  severity: 'warning',
  title: tr('A limit that systemd does not understand'),
  onFragments: true,
  check: function* (cluster, context) {
    yield* checkLimits(topologySectionOf(cluster, context, 'global'));
    yield* checkLimits(topologySectionOf(cluster, context, 'monitored'));
    yield* checkInstances(instancesOf(cluster, context));
  },
};

const checkInstances = cachedInstanceCheck(({ node }) => checkLimits(node));

function* checkLimits(section: MapNode | undefined): Iterable<Violation> {
  const limits = mapAt(section, 'resource_control');
  if (limits === undefined) return;
  for (const { field, accepts, wanted, correct } of forms) {
    const at = writtenScalarAt(limits, field);
    if (at === undefined || accepts(at.text)) continue;
    const corrected = correct?.(at.text) ?? '';
    yield {
      at,
      fixes: accepts(corrected) ? valueFix(at, corrected) : [],
      template: tr(
        'systemd ignores {field} {value}: the process runs without that limit. Write it like this: {wanted}.',
      ),
      args: { field, value: at.text, wanted },
    };
  }
}
