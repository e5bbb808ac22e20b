import { tr } from '../../base/messages/message';
import { keyPlace, renameLabelKey } from '../../edits/label-edits';
import type { Instance, Label } from '../../input/cluster/cluster';
import type { LocationLabel } from '../locations';
import { related, safeFix } from '../messages';
import type { Rule, Violation } from '../rule';
import { misspeltKey } from './misspelt';

export const misspeltLabel: Rule = {
  code: 'labels/misspelt-key',
  severity: 'warning',
  onFragments: true,
  title: tr('A misspelt label of TiFlash or TiDB'),
  varyingArgs: ['instance'],
  check: function* (_, context) {
    const { levels } = context.locations;
    // TiDB uses only the label `zone`.
    const zoneLevels = levels.filter(({ name }) => name === 'zone');
    for (const [role, expectedLevels] of [
      ['tiflash', levels],
      ['tidb', zoneLevels],
    ] as const) {
      for (const instance of context.ofRole(role)) {
        for (const level of expectedLevels) {
          const label = misspeltKey(instance, level.name, levels);
          // Only labels in the cluster's own file are reported, and not those that the plan adds.
          if (label !== undefined && label.where !== 'plan') yield violation(instance, label, level);
        }
      }
    }
  },
};

function violation(instance: Instance, label: Label, level: LocationLabel): Violation {
  const args = { key: label.key, meant: level.name, instance: instance.id };
  return {
    at: keyPlace(label),
    template: tr(
      'Label {key} of {instance} is not among the location-labels, and it has no {meant}. Did you mean {meant}?',
    ),
    args,
    related: [related(level.at, tr('PD expects this label.'))],
    fixes: safeFix(tr('Rename {key} to {meant}'), args, [renameLabelKey(label, level.name)]),
  };
}
