import { tr } from '../../base/messages/message';
import { textOf } from '../../input/formats/tiup/effective';
import { expandRelativeDirs } from '../../input/formats/tiup/expand';
import { settingFix } from '../messages';
import type { Rule } from '../rule';
import { topologySectionOf, writtenScalarAt } from './instances';

/**
 * Reports a relative deploy directory of the exporters, TiUP's monitoring agents. Their default log path then
 * contains that directory twice.
 */
export const monitorLogDoubled: Rule = {
  code: 'tiup/monitor-log-doubled',
  severity: 'hint',
  title: tr('The exporters’ log path repeats the deploy directory'),
  check: function* (cluster, context) {
    const monitored = topologySectionOf(cluster, context, 'monitored');
    const deployDir =
      writtenScalarAt(monitored, 'deploy_dir') ??
      writtenScalarAt(topologySectionOf(cluster, context, 'global'), 'deploy_dir');
    if (
      deployDir === undefined ||
      /^[/~]/.test(deployDir.text) ||
      writtenScalarAt(monitored, 'log_dir') !== undefined
    )
      return;
    yield {
      at: deployDir,
      template: tr(
        'The exporters’ logs go to {dir}, as the deploy directory is relative. Use an absolute path, or set monitored.log_dir to log.',
      ),
      fixes: monitored === undefined ? [] : settingFix(monitored, ['log_dir'], 'log'),
      args: { dir: textOf(expandRelativeDirs(context.topology()).monitored, 'log_dir') },
    };
  },
};
