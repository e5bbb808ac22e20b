import { rememberedEach } from '../../base/collections/remembered';
import { tr } from '../../base/messages/message';
import { isAddressPlaceholder } from '../../base/text/yaml/address-placeholder';
import type { Instance } from '../../input/cluster/cluster';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';
import { isTiUP } from '../settings';

/** Returns the instance's host if it is a placeholder that the user still has to replace with an address. */
function placeholderHostOf({ host }: Instance) {
  return host?.at !== undefined && isAddressPlaceholder(host.value)
    ? { value: host.value, at: host.at }
    : undefined;
}

const mapCached = rememberedEach<Instance, ReturnType<typeof placeholderHostOf>>();

export const blankAddress: Rule = {
  code: 'tiup/blank-address',
  severity: 'information',
  onFragments: true,
  title: tr('An address that is still to be filled in'),
  check: function* (cluster) {
    if (!isTiUP(cluster)) return;
    // The empty string is an extra cache key, which this rule does not need.
    const placeholders = mapCached(cluster.instances, '', placeholderHostOf).filter(
      (host) => host !== undefined,
    );
    const [first, ...others] = placeholders;
    if (first === undefined) return;
    yield {
      at: first.at,
      template: tr(
        'Addresses are still to be filled in ({count}), starting with {value}. Checks that depend on them are skipped.',
      ),
      args: { count: placeholders.length, value: first.value },
      related: relatedForFirstFew(others, ({ at }) => related(at, tr('Here too.'))),
    };
  },
};
