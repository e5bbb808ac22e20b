/** Reports an `os` or `arch` for which TiUP has no packages. */

import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { choiceFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { cachedInstanceCheck, instancesOf, topologySectionOf, writtenScalarAt } from './instances';

/** The platforms that TiUP has packages for. `x86_64` and `aarch64` are other names of `amd64` and `arm64`. */
const platforms = {
  os: ['linux', 'darwin'],
  arch: ['amd64', 'arm64', 'x86_64', 'aarch64'],
} as const;

export const unknownPlatform: Rule = {
  code: 'tiup/unknown-platform',
  severity: 'error',
  title: tr('An operating system or architecture without packages'),
  onFragments: true,
  check: function* (cluster, context) {
    yield* checkPlatform(topologySectionOf(cluster, context, 'global'));
    yield* checkInstances(instancesOf(cluster, context));
  },
};

const checkInstances = cachedInstanceCheck(({ node }) => checkPlatform(node));

function* checkPlatform(map: MapNode | undefined): Iterable<Violation> {
  for (const field of ['os', 'arch'] as const) {
    const at = writtenScalarAt(map, field);
    const validValues: readonly string[] = platforms[field];
    if (at === undefined || validValues.includes(at.text.toLowerCase())) continue;
    yield {
      at,
      template: tr('There are no packages for {field} {value}. Write {known}.'),
      // The first two values are the canonical names.
      args: { field, value: at.text, known: validValues.slice(0, 2).join(', ') },
      fixes: intendedValueFix(at, field, validValues),
    };
  }
}

/** Returns a fix that writes the valid value that was probably intended. */
function intendedValueFix(
  at: ScalarNode,
  field: 'os' | 'arch',
  validValues: readonly string[],
): readonly Fix[] {
  const aliases: Readonly<Record<string, string>> = {
    x86: 'amd64',
    x64: 'amd64',
    arm: 'arm64',
    armv8: 'arm64',
  };
  const lowerCaseText = at.text.toLowerCase();
  const intendedValue =
    (field === 'arch' ? aliases[lowerCaseText] : undefined) ?? nearest(lowerCaseText, validValues);
  if (intendedValue === undefined) return [];
  return choiceFix(tr('Write {found}'), { found: intendedValue }, [{ at, newText: intendedValue }]);
}
