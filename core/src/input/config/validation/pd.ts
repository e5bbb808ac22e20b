/** What PD compares at its start. Sources: tikv/pd, ScheduleConfig.Validate; etcd, embed.Config.Validate. */
import { type Check, must } from './check';
import { derived, setting } from './terms';

const ratio = (name: string) => setting(`schedule.${name}-space-ratio`, { zeroIsUnset: true });
const interval = (name: string) => setting(`${name}-interval`, { zeroIsUnset: true });

export const pdChecks: readonly Check[] = [
  must(ratio('high'), '<', ratio('low')),
  must(
    derived('5 × {a}', 'duration', [interval('tick')], (tickMs) => 5 * tickMs),
    '<=',
    interval('election'),
  ),
];
