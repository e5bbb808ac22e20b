import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isBlank } from '../../base/text/yaml/blanks';
import type { Instance } from '../../input/cluster/cluster';
import { exampleTopology } from '../example';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

const topology = (host: string) => exampleTopology({ tikv: [host, '10.0.2.1', '10.0.3.1'] });

function blankOf({ host }: Instance) {
  return host?.at !== undefined && isBlank(host.value) ? { value: host.value, at: host.at } : undefined;
}

const eachBlank = rememberedEach<Instance, ReturnType<typeof blankOf>>();

export const blankAddress: Rule = {
  code: 'tiup/blank-address',
  severity: 'information',
  onFragments: true,
  title: tr('An address that is still to be filled in'),
  why: tr(
    'Examples and templates have `<ip>`, `10.0.1.x` or `TIKV_1_IP` as addresses. TiUP uses them unchanged, and finds no machine of that name. Two of them are not treated as one machine, so nothing is reported about what they would share.',
  ),
  sources: ['pingcap/tiup: pkg/cluster/spec/validate.go'],
  example: { bad: topology('<ip>'), good: topology('10.0.1.1') },
  check: function* (cluster) {
    if (!isTiUP(cluster)) return;
    const blank = eachBlank(cluster.instances, '', blankOf).filter((host) => host !== undefined);
    const [first, ...others] = blank;
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'Addresses are still to be filled in ({count}), {value} the first. What depends on them is not checked.',
      ),
      args: { count: blank.length, value: first.value },
      related: relatedAll(others, ({ at }) => at, tr('Here too.')),
    };
  },
};
