import { nextNumberedName } from '../../base/collections/natural';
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
    '“{name}” is already the name of {other}; names of {section} must differ, and TiUP refuses the file. Choose another one, or leave it out: TiUP derives a name from the address and port.',
  ),
  rename: tr('Name it {name}'),
  remove: tr('Leave the name to TiUP'),
  first: tr('The same name is here'),
} as const;

/**
 * Reports duplicate names. PD identifies its members by name, and TiUP also requires unique names for PD's
 * microservices.
 */
export const duplicateName: Rule = {
  code: 'tiup/duplicate-name',
  severity: 'error',
  title: tr('Two members have the same name'),
  onFragments: true,
  check: onTopology(function* ({ instances }) {
    const firstByName = new Map<string, EffectiveInstance>();
    for (const instance of instances) {
      const name = textOf(instance.values, 'name');
      if (name === '') continue;
      const key = `${instance.section.name} ${name}`;
      const first = firstByName.get(key);
      if (first === undefined) firstByName.set(key, instance);
      // `tiup/port-conflict` reports two entries with the same address and port.
      if (first === undefined || idOf(first) === idOf(instance)) continue;
      yield {
        at: placeOf(instance, 'name'),
        template: messages.duplicate,
        args: { name, other: idOf(first), section: instance.section.name },
        related: [related(placeOf(first, 'name'), messages.first)],
        fixes: nameFixes(instance, instances),
      };
    }
  }),
};

/** Returns up to two fixes: continue the numbering of the names (`pd-4` after `pd-3`), or remove the name. */
function nameFixes({ node, section }: EffectiveInstance, instances: readonly EffectiveInstance[]): Fix[] {
  const pair = find(node, 'name');
  const scalar = asScalar(pair?.value);
  if (pair === undefined || scalar === undefined) return [];
  // Only names that the file states are numbered. TiUP derives the other names from addresses.
  const writtenNames = instances
    .filter((other) => other.section === section)
    .flatMap((other) => textAt(other.node, 'name') ?? []);
  const nextName = nextNumberedName(writtenNames);
  const renameFix =
    nextName === undefined
      ? []
      : choiceFix(messages.rename, { name: nextName }, replaceScalar(scalar, nextName));
  return [...renameFix, ...choiceFix(messages.remove, {}, removePair(node, pair))];
}
