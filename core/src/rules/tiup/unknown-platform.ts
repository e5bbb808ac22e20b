import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import type { MapNode, ScalarNode } from '../../base/text/tree/node';
import { choiceFix } from '../messages';
import type { Fix, Rule, Violation } from '../rule';
import { eachInstance, instancesOf, mapOf, writtenIn } from './instances';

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
    yield* unknown(mapOf(cluster, context, 'global'));
    yield* ofInstances(instancesOf(cluster, context));
  },
};

const ofInstances = eachInstance(({ node }) => unknown(node));

function* unknown(map: MapNode | undefined): Iterable<Violation> {
  for (const field of ['os', 'arch'] as const) {
    const at = writtenIn(map, field);
    const known: readonly string[] = platforms[field];
    if (at === undefined || known.includes(at.text.toLowerCase())) continue;
    yield {
      at,
      template: tr('There are no packages for {field} {value}. Write {known}.'),
      args: { field, value: at.text, known: known.slice(0, 2).join(', ') },
      fixes: meant(at, field, known),
    };
  }
}

function meant(at: ScalarNode, field: 'os' | 'arch', known: readonly string[]): readonly Fix[] {
  const aliases: Readonly<Record<string, string>> = {
    x86: 'amd64',
    x64: 'amd64',
    arm: 'arm64',
    armv8: 'arm64',
  };
  const lower = at.text.toLowerCase();
  const found = (field === 'arch' ? aliases[lower] : undefined) ?? nearest(lower, known);
  if (found === undefined) return [];
  return choiceFix(tr('Write {found}'), { found }, [{ at, newText: found }]);
}
