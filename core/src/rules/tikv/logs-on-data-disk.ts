import { tr, trAs } from '../../base/messages/message';
import { asScalar } from '../../base/text/tree/walk';
import { cleanDir } from '../../input/formats/tiup/dirs';
import { idOf } from '../../input/formats/tiup/effective';
import { exampleTopology, serverAt } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { findSetting } from '../settings';
import { diskOf } from '../tiup/disks';
import { eachInstance, instancesOf, writtenIn } from '../tiup/instances';

const topology = (limit: string) =>
  exampleTopology({
    tikvConfig: ['log.file.max-size: 300', limit],
    tikv: [serverAt('10.0.1.1', 'data_dir: /data1/tikv', 'log_dir: /data1/log'), '10.0.2.1', '10.0.3.1'],
  });

const limits = ['log.file.max-backups', 'log.file.max-days'];

export const logsOnDataDisk: Rule = {
  code: 'tikv/logs-on-data-disk',
  severity: 'hint',
  title: tr('Logs without a limit on the data disk'),
  why: tr(
    'TiKV starts a new log file at 300 MB and keeps all the old ones by default. On the disk of the data a burst of errors takes the room that PD counts on: from 80 % on it places no more copies there.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/tikv-configuration-file',
    'https://github.com/pingcap/tidb-map/blob/master/maps/diagnose-case-study/case801.md',
  ],
  liveCheck: 'du -sh <log_dir>',
  example: { bad: topology(''), good: topology('log.file.max-backups: 20') },
  perPlace: ['store'],
  check: function* (cluster, context) {
    if (limits.some((key) => isLimited(cluster, context, key))) return;
    // Machines are alike, mostly: the first tells of all.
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
