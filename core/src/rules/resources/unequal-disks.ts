import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { exampleTopology, hosts, serverAt, withConfig } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { storageSources } from './example';

/** PD's score makes up for less. */
const spreadMax = 2;

const topology = (third: string) =>
  exampleTopology({
    tikv: hosts.map((host, at) =>
      serverAt(host, withConfig(`raftstore.capacity: ${at === 2 ? third : '2TiB'}`)),
    ),
  });

export const unequalDisks: Rule = {
  code: 'resources/unequal-disks',
  severity: 'information',
  title: tr('TiKV disks of very unequal size'),
  why: tr(
    'While disks are far from full, PD balances by the amount of data and not by how full they are: the small ones fill first. If copies must be apart, the capacity of the cluster is limited by the smallest place. Equal disks, or a `region-weight` in proportion to them (`pd-ctl store weight`), use all of the room.',
  ),
  sources: [...storageSources, 'https://github.com/tikv/pd/issues/4805'],
  liveCheck: 'pd-ctl store',
  example: { bad: topology('500GiB'), good: topology('1500GiB') },
  check: function* (_, context) {
    const known = context.tikv.filter(({ resources }) => resources.diskBytes !== undefined);
    if (known.length < 2) return;
    const [small, large] = [known.reduce(smaller), known.reduce(larger)];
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

function smaller(one: Instance, other: Instance): Instance {
  return bytesOf(other) < bytesOf(one) ? other : one;
}

function larger(one: Instance, other: Instance): Instance {
  return bytesOf(other) > bytesOf(one) ? other : one;
}
