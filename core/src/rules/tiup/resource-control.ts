import { tr } from '../../base/messages/message';
import type { MapNode } from '../../base/text/tree/node';
import { mapAt } from '../../base/text/tree/walk';
import { parseCpuQuota, parseSystemdSize } from '../../base/units/bytes';
import { valueFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { eachInstance, instancesOf, mapOf, writtenIn } from './instances';

interface Form {
  readonly field: string;
  readonly takes: (text: string) => boolean;
  readonly wanted: string;
  /** Returns the intended value for a text that is nearly right. */
  readonly mend?: (text: string) => string;
}

const isPercentage = (text: string) => parseCpuQuota(text) !== undefined;
const isSize = (text: string) => parseSystemdSize(text) !== undefined;
/** Returns true for a device with a bandwidth, such as `/dev/sda 100M`. */
const isBandwidth = (text: string) => /^\s*\/\S*\s+\d+[KMGT]?\s*$/.test(text);

/** The accepted form of each limit. Source: `systemd.resource-control(5)`. */
const forms: readonly Form[] = [
  {
    field: 'memory_limit',
    takes: (text) => isSize(text) || isPercentage(text) || text.trim() === 'infinity',
    wanted: '16G, 50%, infinity',
    mend: (text) =>
      text.replace(/^\s*([\d.]+)\s*([kmgt])i?b?\s*$/i, (_, size, unit) => `${size}${unit.toUpperCase()}`),
  },
  { field: 'cpu_quota', takes: isPercentage, wanted: '800%' },
  { field: 'io_read_bandwidth_max', takes: isBandwidth, wanted: '/dev/nvme0n1 500M' },
  { field: 'io_write_bandwidth_max', takes: isBandwidth, wanted: '/dev/nvme0n1 500M' },
];

export const resourceControl: Rule = {
  code: 'tiup/resource-control',
  severity: 'warning',
  title: tr('A limit that systemd does not understand'),
  onFragments: true,
  check: function* (cluster, context) {
    yield* judge(mapOf(cluster, context, 'global'));
    yield* judge(mapOf(cluster, context, 'monitored'));
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(({ node }) => judge(node));

function* judge(owner: MapNode | undefined): Iterable<Violation> {
  const limits = mapAt(owner, 'resource_control');
  if (limits === undefined) return;
  for (const { field, takes, wanted, mend } of forms) {
    const at = writtenIn(limits, field);
    if (at === undefined || takes(at.text)) continue;
    const meant = mend?.(at.text) ?? '';
    yield {
      at,
      fixes: takes(meant) ? valueFix(at, meant) : [],
      template: tr(
        'systemd ignores {field} {value}: the process runs without that limit. Write it like this: {wanted}.',
      ),
      args: { field, value: at.text, wanted },
    };
  }
}
