import { tr } from '../../base/messages/message';
import { isStandIn } from '../../input/cluster/stand-ins';
import { related, relatedForFirstFew } from '../messages';
import type { Rule } from '../rule';

const messages = {
  one: tr('{name} is a placeholder for a new machine. Rename it to the machine’s address before you deploy.'),
  several: tr(
    '{count} new machines still have placeholder addresses, starting with {name}. Rename each to the machine’s address before you deploy.',
  ),
};

export const standIn: Rule = {
  code: 'tiup/stand-in',
  severity: 'warning',
  onFragments: true,
  title: tr('A new machine without its address'),
  check: function* ({ path }, { byHost }) {
    // The stand-ins of a scale-out file's base are reported for that base.
    const [first, ...others] = byHost.all.flatMap(([{ host }]) =>
      host?.at?.block.path === path && isStandIn(host.value) ? { name: host.value, at: host.at } : [],
    );
    if (first === undefined) return;
    yield {
      at: first.at,
      template: others.length === 0 ? messages.one : messages.several,
      args: { count: others.length + 1, name: first.name },
      related: relatedForFirstFew(others, ({ at }) => related(at, tr('Here too.'))),
    };
  },
};
