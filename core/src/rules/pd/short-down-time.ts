import { tr } from '../../base/messages/message';
import { printDuration } from '../../base/units/print';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

/** A restart with its checks, a kernel update, a failed switch: shorter than most of them. */
const leastMs = 10 * 60_000;

const topology = (time: string) => exampleTopology({ pdConfig: [`schedule.max-store-down-time: ${time}`] });

export const shortDownTime: Rule = {
  code: 'pd/short-down-time',
  severity: 'warning',
  title: tr('A store counts as lost after a few minutes'),
  why: tr(
    'After `max-store-down-time` PD marks a silent store Down and copies all of its Regions elsewhere. These terabytes load disks and network, and are thrown away when the machine is back from its reboot. TiKV’s leaders report a peer as down only after 10 minutes, so a lower value gains little. The default is 30 minutes. Raise it for planned work.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/pd-configuration-file',
    'tikv/tikv: raftstore.max-peer-down-duration',
  ],
  liveCheck: 'pd-ctl config show',
  example: { bad: topology('2m'), good: topology('30m') },
  check: function* ({ replication }) {
    const { maxStoreDownTimeMs: time } = replication;
    if (time.at === undefined || time.value >= leastMs) return;
    yield {
      at: time.at,
      template: tr(
        'After {time} of silence PD rebuilds a whole store elsewhere: a reboot is enough. Take 10 minutes or more.',
      ),
      args: { time: printDuration(time.value) },
    };
  },
};
