import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { topologySectionOf, writtenScalarAt } from './instances';

const modes = {
  ssh_type: ['builtin', 'system', 'none'],
  systemd_mode: ['system', 'user'],
} as const;

export const unknownMode: Rule = {
  code: 'tiup/unknown-mode',
  severity: 'error',
  title: tr('An ssh_type or systemd_mode that TiUP does not know'),
  check: function* (cluster, context) {
    const global = topologySectionOf(cluster, context, 'global');
    for (const field of ['ssh_type', 'systemd_mode'] as const) {
      const at = writtenScalarAt(global, field);
      const validValues: readonly string[] = modes[field];
      if (at === undefined || validValues.includes(at.text)) continue;
      const intendedValue = nearest(at.text, validValues);
      yield {
        at,
        severity: field === 'systemd_mode' ? 'warning' : 'error',
        template: tr('{field} is not one of {known}: TiUP does not know {value}.'),
        args: { field, value: at.text, known: validValues.join(', ') },
        fixes:
          intendedValue === undefined
            ? []
            : safeFix(tr('Write {meant}'), { meant: intendedValue }, [{ at, newText: intendedValue }]),
      };
    }
  },
};
