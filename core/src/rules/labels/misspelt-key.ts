import { tr } from '../../base/messages/message';
import type { Instance, Label } from '../../input/cluster/cluster';
import { keyPlace, renameKey } from '../label-edits';
import type { Level } from '../locations';
import { related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { misspeltKey } from './misspelt';

export const misspeltLabel: Rule = {
  code: 'labels/misspelt-key',
  severity: 'warning',
  onFragments: true,
  title: tr('A misspelt label of TiFlash or TiDB'),
  perPlace: ['instance'],
  check: function* (_, context) {
    const { levels } = context.locations;
    // TiDB uses only the label `zone`.
    const zone = levels.filter(({ name }) => name === 'zone');
    for (const [role, wanted] of [
      ['tiflash', levels],
      ['tidb', zone],
    ] as const) {
      for (const instance of context.ofRole(role)) {
        for (const level of wanted) {
          const label = misspeltKey(instance, level.name, levels);
          if (label !== undefined && label.where !== 'plan') yield misspelt(instance, label, level);
        }
      }
    }
  },
};

function misspelt(instance: Instance, label: Label, level: Level): Violation {
  const args = { key: label.key, meant: level.name, instance: instance.id };
  return {
    at: keyPlace(label),
    template: tr(
      'Label {key} of {instance} is not among the location-labels, and it has no {meant}. Did you mean {meant}?',
    ),
    args,
    related: [related(level.at, tr('The level.'))],
    fixes: safeFix(tr('Rename {key} to {meant}'), args, [renameKey(label, level.name)]),
  };
}
