import { tr, trAs } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { cleanDir } from '../../input/formats/tiup/dirs';
import { idOf } from '../../input/formats/tiup/effective';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';
import { diskOf } from '../tiup/disks';
import { eachInstance, instancesOf, writtenIn } from '../tiup/instances';

const limits = ['log.file.max-backups', 'log.file.max-days'];

export const logsOnDataDisk: Rule = {
  code: 'tikv/logs-on-data-disk',
  severity: 'hint',
  title: tr('Logs without a limit on the data disk'),
  perPlace: ['store'],
  check: function* (cluster, context) {
    if (limits.some((key) => isLimited(cluster, context, key))) return;
    // Machines are usually alike, so report only the first.
    for (const found of ofInstances(instancesOf(cluster, context))) {
      yield found;
      return;
    }
  },
};

const ofInstances = eachInstance(function* (instance) {
  if (instance.section.role !== 'tikv') return;
  const log = writtenIn(instance.node, 'log_dir');
  const data = writtenIn(instance.node, 'data_dir');
  if (log?.text.startsWith('/') !== true || data?.text.startsWith('/') !== true) return;
  const disk = diskOf(cleanDir(log.text));
  if (diskOf(cleanDir(data.text)) !== disk) return;
  yield {
    at: log,
    template: tr(
      'The logs of {store} are on {disk} like its data, and grow without a limit. Set `log.file.max-backups` or `log.file.max-days`, or move them to another disk.',
    ),
    args: { store: idOf(instance), disk },
    related: [related(data, trAs('directory', 'The data.'))],
  };
});

function isLimited(...[cluster, context, key]: [...Parameters<Rule['check']>, string]): boolean {
  return findSetting(cluster, context, 'tikv', key).some(({ value }) => Number(asScalar(value)?.text) > 0);
}
