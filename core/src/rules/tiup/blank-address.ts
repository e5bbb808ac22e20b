import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isAddressPlaceholder } from '../../base/text/yaml/blanks';
import type { Instance } from '../../input/cluster/cluster';
import { related, relatedAll } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

function blankOf({ host }: Instance) {
  return host?.at !== undefined && isAddressPlaceholder(host.value)
    ? { value: host.value, at: host.at }
    : undefined;
}

const eachBlank = rememberedEach<Instance, ReturnType<typeof blankOf>>();

export const blankAddress: Rule = {
  code: 'tiup/blank-address',
  severity: 'information',
  onFragments: true,
  title: tr('An address that is still to be filled in'),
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
      related: relatedAll(others, ({ at }) => related(at, tr('Here too.'))),
    };
  },
};
