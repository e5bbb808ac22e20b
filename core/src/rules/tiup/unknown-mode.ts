import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { safeFix } from '../messages';
import type { Rule } from '../rule';
import { mapOf, writtenIn } from './instances';

const modes = {
  ssh_type: ['builtin', 'system', 'none'],
  systemd_mode: ['system', 'user'],
} as const;

export const unknownMode: Rule = {
  code: 'tiup/unknown-mode',
  severity: 'error',
  title: tr('A way of working that TiUP does not know'),
  check: function* (cluster, context) {
    const global = mapOf(cluster, context, 'global');
    for (const field of ['ssh_type', 'systemd_mode'] as const) {
      const at = writtenIn(global, field);
      const known: readonly string[] = modes[field];
      if (at === undefined || known.includes(at.text)) continue;
      const meant = nearest(at.text, known);
      yield {
        at,
        severity: field === 'systemd_mode' ? 'warning' : 'error',
        template: tr('{field} is none of {known}: TiUP does not know {value}.'),
        args: { field, value: at.text, known: known.join(', ') },
        fixes: meant === undefined ? [] : safeFix(tr('Write {meant}'), { meant }, [{ at, newText: meant }]),
      };
    }
  },
};
