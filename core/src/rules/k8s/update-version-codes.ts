/** What is told of a step to another version, and of Pods on local volumes that ask for more. */
import { tr } from '../../base/messages/message';
import { tidbCluster } from './example';
import type { UpdateRow } from './update-row';

const docs = 'https://docs.pingcap.com/tidb-in-kubernetes/stable';

export const versionUpdates: readonly UpdateRow[] = [
  {
    code: 'k8s/downgrade',
    severity: 'error',
    title: tr('A version older than the one that runs'),
    why: tr(
      'PD keeps the version of the cluster and refuses every store of an older minor version: the first TiKV that restarts does not come back. Data that a newer version wrote may mean nothing to an older one. Between patch releases of one minor version PD lets stores join, and PD and TiDB may start with an older version: that is a warning, as TiDB does not support it either.',
    ),
    sources: [
      'tikv/pd: server/cluster/cluster.go, checkStoreVersion; pkg/versioninfo/versioninfo.go, IsCompatible',
      'https://docs.pingcap.com/tidb/stable/upgrade-tidb-using-tiup',
    ],
    before: tidbCluster({}),
    bad: tidbCluster({ version: 'v8.1.2' }),
    good: tidbCluster({ version: 'v8.5.1' }),
  },
  {
    code: 'k8s/region-size-grows',
    severity: 'information',
    title: tr('An upgrade that makes Regions larger'),
    why: tr(
      'The default of `coprocessor.region-split-size` went from 96 to 256 MiB in v8.4, and it counts for a cluster that was founded before as well. The limits for merging are PD’s, which keeps the old ones: what was split at 96 MiB hardly ever merges. Regions of two sizes stand side by side, and balance goes by size, so their number per store drifts apart.',
    ),
    sources: ['https://docs.pingcap.com/tidb/stable/massive-regions-best-practices'],
    before: tidbCluster({ version: 'v8.1.2' }),
    bad: tidbCluster({}),
    good: tidbCluster({ tikv: 'configUpdateStrategy: RollingUpdate' }).replace(
      '    config: {}\n  tidb',
      '    config: |\n      [coprocessor]\n      region-split-size = "96MiB"\n  tidb',
    ),
  },
  {
    code: 'k8s/local-asks-more',
    severity: 'information',
    title: tr('More CPU or memory for Pods that cannot move'),
    why: tr(
      'A Pod goes where its volume is, and a local volume is on one Node. When the Pod asks for more than that Node has left, it is deleted in the rolling update and never scheduled again, until something else leaves the Node. That the volumes are local is guessed from the name of the storage class.',
    ),
    sources: [`${docs}/scale-a-tidb-cluster`, `${docs}/configure-storage-class`],
    before: tidbCluster({ tikv: 'storageClassName: local-storage\nlimits:\n  memory: 32Gi' }),
    bad: tidbCluster({ tikv: 'storageClassName: local-storage\nlimits:\n  memory: 64Gi' }),
    good: tidbCluster({ tikv: 'storageClassName: local-storage\nlimits:\n  memory: 24Gi' }),
  },
];
