/** Reports a TiKV whose logs are on its data disk and are never deleted. */

import { atLeast } from '../../base/facts/versions';
import { tr, trAs } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { cleanDir } from '../../input/formats/tiup/dirs';
import { idOf, textOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';
import { topLevelDirOf } from '../tiup/disks';
import { cachedInstanceCheck, instancesOf, writtenScalarAt } from '../tiup/instances';

const logLimitKeys = ['log.file.max-backups', 'log.file.max-days'];

/** An older TiKV has neither key, and keeps all its logs. */
const logLimitsSince = 'v5.4.0';

const withoutLimits = tr(
  'The logs of {store} are on {disk} like its data, and grow without a limit. Move them to another disk, or delete the old ones regularly.',
);

export const logsOnDataDisk: Rule = {
  code: 'tikv/logs-on-data-disk',
  severity: 'hint',
  title: tr('Logs without a limit on the data disk'),
  varyingArgs: ['store'],
  check: function* (cluster, context) {
    if (logLimitKeys.some((key) => isLimited(cluster, context, key))) return;
    // Machines are usually alike, so report only the first TiKV that has this problem.
    for (const violation of checkInstances(instancesOf(cluster, context))) {
      yield atLeast(cluster.version.value, logLimitsSince)
        ? violation
        : { ...violation, template: withoutLimits };
      return;
    }
  },
};

/** Reports each TiKV whose `log_dir` and `data_dir` are in the same top-level directory, and so probably on one disk. */
const checkInstances = cachedInstanceCheck(function* (instance) {
  if (instance.section.role !== 'tikv') return;
  const logDir = writtenScalarAt(instance.node, 'log_dir');
  const dataDir = writtenScalarAt(instance.node, 'data_dir');
  if (logDir?.text.startsWith('/') !== true || dataDir?.text.startsWith('/') !== true) return;
  // TiUP fills in `log` below the deploy directory, so that place is not the user's choice.
  if (cleanDir(logDir.text).endsWith(cleanDir(`${textOf(instance.values, 'deploy_dir')}/log`))) return;
  const disk = topLevelDirOf(cleanDir(logDir.text));
  if (topLevelDirOf(cleanDir(dataDir.text)) !== disk) return;
  yield {
    at: logDir,
    template: tr(
      'The logs of {store} are on {disk} like its data, and grow without a limit. Set `log.file.max-backups` or `log.file.max-days`, or move them to another disk.',
    ),
    args: { store: idOf(instance), disk },
    related: [related(dataDir, trAs('directory', 'The data.'))],
  };
});

/** Returns true if any TiKV configuration sets the key to a positive number. */
function isLimited(...[cluster, context, key]: [...Parameters<Rule['check']>, string]): boolean {
  return findSetting(cluster, context, 'tikv', key).some(({ value }) => Number(asScalar(value)?.text) > 0);
}
