import { following } from '../../base/collections/natural';
import type { Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { removePair, replaceScalar } from '../../base/text/edit/edit';
import { asScalar, find, textAt } from '../../base/text/tree/walk';
import { type EffectiveInstance, idOf, placeOf, textOf } from '../../input/formats/tiup/effective';
import { choiceFix, related } from '../messages';
import type { Rule } from '../rule';
import { onTopology } from './instances';

const messages = {
  duplicate: tr(
    '“{name}” is already the name of {other}; names of {section} must differ, and TiUP refuses the file. Choose another one, or leave it out: TiUP makes one of address and port.',
  ),
  rename: tr('Name it {name}'),
  remove: tr('Leave the name to TiUP'),
  first: tr('The same name is here'),
} as const;

/** Reports duplicate names. PD members are identified by name, and TiUP requires the same of PD's microservices. */
export const duplicateName: Rule = {
  code: 'tiup/duplicate-name',
  severity: 'error',
  title: tr('Two members have the same name'),
  onFragments: true,
  check: onTopology(function* ({ instances }) {
    const taken = new Map<string, EffectiveInstance>();
    for (const instance of instances) {
      const name = textOf(instance.values, 'name');
      if (name === '') continue;
      const key = `${instance.section.name} ${name}`;
      const first = taken.get(key);
      if (first === undefined) taken.set(key, instance);
      // `tiup/port-conflict` reports two entries with the same address and port.
      if (first === undefined || idOf(first) === idOf(instance)) continue;
      yield {
        at: placeOf(instance, 'name'),
        template: messages.duplicate,
        args: { name, other: idOf(first), section: instance.section.name },
        related: [related(placeOf(first, 'name'), messages.first)],
        fixes: otherNames(instance, instances),
      };
    }
  }),
};

/** Returns two fixes: use the next name of the series, or remove the name. */
function otherNames({ node, section }: EffectiveInstance, all: readonly EffectiveInstance[]): Fix[] {
  const pair = find(node, 'name');
  const scalar = asScalar(pair?.value);
  if (pair === undefined || scalar === undefined) return [];
  // Only written names form the series; TiUP derives the others from addresses.
  const taken = all
    .filter((other) => other.section === section)
    .flatMap((other) => textAt(other.node, 'name') ?? []);
  const next = following(taken);
  const rename =
    next === undefined ? [] : choiceFix(messages.rename, { name: next }, replaceScalar(scalar, next));
  return [...rename, ...choiceFix(messages.remove, {}, removePair(node, pair))];
}
