/**
 * Lists the Kubernetes kinds of TiDB Operator by API group. Source: pingcap/tidb-operator, manifests/crd of v1.0 to
 * v1.6 and of v2.
 */
import { kinds } from './generated/schemas';
import { operatorV2ApiVersion } from './groups';

const v2ApiGroup = operatorV2ApiVersion.slice(0, operatorV2ApiVersion.indexOf('/'));

export const kindsByGroup: ReadonlyMap<string, readonly string[]> = new Map([
  [
    // The API group of TiDB Operator v1.
    'pingcap.com',
    [
      'TidbCluster',
      'TidbMonitor',
      'TidbDashboard',
      'TidbInitializer',
      'TidbNGMonitoring',
      'TidbClusterAutoScaler',
      'DMCluster',
      'Backup',
      'BackupSchedule',
      'CompactBackup',
      'Restore',
      'DataResource',
    ],
  ],
  [
    v2ApiGroup,
    // The keys of the generated table `kinds` have the form `<apiVersion> <kind>`.
    Object.keys(kinds).flatMap((key) => {
      const [apiVersion = '', kind = ''] = key.split(' ');
      return apiVersion === operatorV2ApiVersion ? [kind] : [];
    }),
  ],
]);
