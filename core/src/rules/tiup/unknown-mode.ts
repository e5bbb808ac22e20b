import { nearest } from '../../base/findings/nearest';
import { tr } from '../../base/messages/message';
import { pdAndTiDB } from '../example';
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
  why: tr(
    '`ssh_type` and `systemd_mode` have a few allowed words, but TiUP accepts any text. With an unknown `ssh_type` it reaches no machine. It treats an unknown `systemd_mode` (a warning) as `system`, so the services belong to another user than intended.',
  ),
  sources: [
    'pingcap/tiup: pkg/cluster/executor/executor.go',
    'https://docs.pingcap.com/tidb/stable/tiup-cluster-topology-reference',
  ],
  example: {
    bad: `global:\n  ssh_type: buildin\n${pdAndTiDB}`,
    good: `global:\n  ssh_type: builtin\n${pdAndTiDB}`,
  },
  check: function* (cluster, context) {
    const global = mapOf(cluster, context, 'global');
    for (const field of ['ssh_type', 'systemd_mode'] as const) {
      const at = writtenIn(global, field);
      const known: readonly string[] = modes[field];
      if (at === undefined || known.includes(at.text)) continue;
      const meant = nearest(at.text, known);
      yield {
        at,
        ...(field === 'systemd_mode' ? { severity: 'warning' as const } : {}),
        template: tr('{field} is none of {known}: TiUP does not know {value}.'),
        args: { field, value: at.text, known: known.join(', ') },
        fixes: meant === undefined ? [] : [safeFix(tr('Write {meant}'), { meant }, [{ at, newText: meant }])],
      };
    }
  },
};
