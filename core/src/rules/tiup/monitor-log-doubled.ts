import { tr } from '../../base/messages/message';
import { textOf } from '../../input/formats/tiup/effective';
import { expandRelativeDirs } from '../../input/formats/tiup/expand';
import { settingFix } from '../messages';
import type { Rule } from '../rule';
import { mapOf, writtenIn } from './instances';

export const monitorLogDoubled: Rule = {
  code: 'tiup/monitor-log-doubled',
  severity: 'hint',
  title: tr('Logs of the exporters in a path within the path'),
  check: function* (cluster, context) {
    const monitored = mapOf(cluster, context, 'monitored');
    const at =
      writtenIn(monitored, 'deploy_dir') ?? writtenIn(mapOf(cluster, context, 'global'), 'deploy_dir');
    if (at === undefined || /^[/~]/.test(at.text) || writtenIn(monitored, 'log_dir') !== undefined) return;
    yield {
      at,
      template: tr(
        'The exporters’ logs go to {dir}, as the deploy directory is relative. Write it from the root, or set monitored.log_dir to log.',
      ),
      fixes: monitored === undefined ? [] : settingFix(monitored, ['log_dir'], 'log'),
      args: { dir: textOf(expandRelativeDirs(context.topology()).monitored, 'log_dir') },
    };
  },
};
