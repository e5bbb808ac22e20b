import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { related } from '../messages';
import type { Rule } from '../rule';

/** The largest accepted ratio between disk sizes. PD's score compensates for smaller differences. */
const spreadMax = 2;

export const unequalDisks: Rule = {
  code: 'resources/unequal-disks',
  severity: 'information',
  title: tr('TiKV disks of very unequal size'),
  check: function* (_, context) {
    const known = context.tikv.filter(({ resources }) => resources.diskBytes !== undefined);
    if (known.length < 2) return;
    const small = known.reduce((a, b) => (bytesOf(b) < bytesOf(a) ? b : a));
    const large = known.reduce((a, b) => (bytesOf(b) > bytesOf(a) ? b : a));
    if (bytesOf(large) <= spreadMax * bytesOf(small)) return;
    const print = (store: Instance) =>
      printBytes(bytesOf(store), store.resources.diskBytes?.origin === 'plan' ? 'decimal' : 'binary');
    yield {
      at: small.head,
      template: tr(
        '{small} has {least} and {large} has {most}: the small disks fill first. Give them disks of one size, or weights.',
      ),
      args: { small: small.id, least: print(small), large: large.id, most: print(large) },
      related: [related(large.head, tr('The largest.'))],
    };
  },
};

function bytesOf({ resources }: Instance): number {
  return resources.diskBytes?.value ?? 0;
}
