/** What is told of the step from one state of a manifest to the next, described for the pages. */

import type { Described } from '../../base/findings/described';
import { tr } from '../../base/messages/message';
import { tidbCluster } from './example';
import { groupOf } from './groups-example';
import type { UpdateRow } from './update-row';
import { versionUpdates } from './update-version-codes';

const base = '# regionwise: base=before.yaml\n';
const docs = 'https://docs.pingcap.com/tidb-in-kubernetes/stable';
const code = 'pingcap/tidb-operator release-1.6: pkg/manager';

const tiflash = (claims: readonly string[], replicas = 2) => `tiflash:
  baseImage: pingcap/tiflash
  replicas: ${replicas}
  maxFailoverCount: 0
  storageClaims:
${claims.map((size) => `    - resources:\n        requests:\n          storage: ${size}`).join('\n')}`;

const two = tiflash(['500Gi', '900Gi']);

/** A group of TiDB Operator v2 in two zones. */
const group = (zones: string[]) => groupOf('TiDBGroup', 'db', 2, zones);

const rows: readonly UpdateRow[] = [
  {
    code: 'operator/update',
    severity: 'error',
    title: tr('A field that an update must not change'),
    why: tr(
      'Some fields count when an object is made, and never again. The API server refuses the change for kinds of TiDB Operator v2 (an error). For a TidbCluster the webhook does, which is off by default: then the change is taken, and has no effect or the wrong one (a warning).',
    ),
    sources: ['pingcap/tidb-operator: pkg/apis/pingcap/v1alpha1/validation/validation.go, CRDs of main'],
    before: group(['a', 'b']),
    bad: group(['a', 'b']).replace('orders', 'payments'),
  },
  {
    code: 'k8s/component-removed',
    title: tr('A component that is taken out with its Pods running'),
    why: tr(
      'TiDB Operator looks after what the manifest names. What is taken out is not deleted but forgotten: StatefulSet, Pods and volumes stay, are not upgraded any more, and members stay registered in PD.',
    ),
    sources: [code],
    before: tidbCluster({ spec: 'ticdc:\n  baseImage: pingcap/ticdc\n  replicas: 2' }),
    bad: tidbCluster({}),
    good: tidbCluster({ spec: 'ticdc:\n  baseImage: pingcap/ticdc\n  replicas: 0' }),
  },
  {
    code: 'k8s/tiflash-removed-early',
    title: tr('TiFlash is taken out before it is empty'),
    why: tr(
      'TiFlash has to give up its replicas first, then to be scaled to 0, then to be taken out. Taken out at once, its Pods and stores stay, PD’s rules still ask for learners, and nobody manages them.',
    ),
    sources: [`${docs}/deploy-tiflash`],
    before: tidbCluster({ spec: two }),
    bad: tidbCluster({}),
    good: tidbCluster({ spec: two }),
  },
  {
    code: 'k8s/storage-claims-appended',
    title: tr('A volume more than the StatefulSet has'),
    why: tr(
      'The volumes of a StatefulSet are fixed when it is made. TiDB Operator refuses to update one whose Pods would mount a volume that it lacks (FailedUpdateTiFlashSTS), and with that everything behind it in its order: TiKV and TiDB wait as well. Delete the StatefulSet, best with --cascade=orphan, and it is made anew.',
    ),
    sources: [`${docs}/deploy-tiflash`, code],
    before: tidbCluster({ spec: tiflash(['500Gi']) }),
    bad: tidbCluster({ spec: tiflash(['500Gi', '500Gi']) }),
    good: tidbCluster({ spec: tiflash(['500Gi']) }),
  },
  {
    code: 'k8s/storage-claims-removed',
    title: tr('A volume with data is taken out'),
    why: tr(
      'The place in the list is the identity of the volume, or its name is. A volume that is taken out is not mounted any more: what was written there is out of reach, and the process starts as if it had lost it.',
    ),
    sources: [`${docs}/deploy-tiflash`],
    before: tidbCluster({ spec: two }),
    bad: tidbCluster({ spec: tiflash(['500Gi']) }),
    good: tidbCluster({ spec: two }),
  },
  {
    code: 'k8s/storage-claims-reordered',
    title: tr('Volumes that change places'),
    why: tr(
      'TiFlash’s first claim is data0, its second data1, in the names of the claims and of the folders. In another order each Pod that exists is asked to shrink one and to grow the other; new Pods get them swapped.',
    ),
    sources: [`${docs}/deploy-tiflash`],
    before: tidbCluster({ spec: two }),
    bad: tidbCluster({ spec: tiflash(['900Gi', '500Gi']) }),
    good: tidbCluster({ spec: two }),
  },
  {
    code: 'k8s/storage-shrunk',
    title: tr('A volume that is to shrink'),
    why: tr(
      'No volume can shrink. TiDB Operator has changed its template by the time it finds that out (CannotModify): the Pods that exist keep their size, new ones get the small one, and disks differ from then on.',
    ),
    sources: ['pingcap/tidb-operator release-1.6: pkg/manager/volumes/phase.go'],
    before: tidbCluster({}),
    bad: tidbCluster({}).replace('storage: 1Ti', 'storage: 500Gi'),
    good: tidbCluster({}).replace('storage: 1Ti', 'storage: 2Ti'),
  },
  {
    code: 'k8s/data-subdir-changed',
    title: tr('Data that is looked for in another folder'),
    why: tr(
      'A rolling restart brings every Pod up on an empty folder, one after the other. Each TiKV then is a new store without data while its old data lies beside it; the update does not stop when copies run out.',
    ),
    sources: [code],
    before: tidbCluster({}),
    bad: tidbCluster({ tikv: 'dataSubDir: db' }),
  },
  {
    code: 'k8s/config-not-loaded',
    title: tr('A configuration that running Pods do not read'),
    why: tr(
      'With configUpdateStrategy InPlace, which is the default, TiDB Operator writes the new configuration and restarts nothing: file and cluster differ until somebody does.',
    ),
    sources: [`${docs}/configure-a-tidb-cluster`],
    before: tidbCluster({}),
    bad: tidbCluster({}).replace('config: {}', 'config: {server: {grpc-concurrency: 6}}'),
    good: tidbCluster({ spec: 'configUpdateStrategy: RollingUpdate' }).replace(
      'config: {}',
      'config: {server: {grpc-concurrency: 6}}',
    ),
  },
  {
    code: 'k8s/fixed-at-start',
    title: tr('An address that must stay'),
    why: tr(
      'Members and stores keep one another’s addresses. clusterDomain and acrossK8s are part of them, and TiDB Operator changes them only in the start scripts.',
    ),
    sources: [`${docs}/deploy-tidb-cluster-across-multiple-kubernetes`],
    before: tidbCluster({}),
    bad: tidbCluster({ spec: 'clusterDomain: cluster.local' }),
  },
  {
    code: 'k8s/resize-and-scale',
    title: tr('Growing volumes and Pods at once'),
    why: tr(
      'TiDB Operator makes the StatefulSet anew to grow volumes, and does not scale while it does. In one step the two wait for each other, and clusters were seen with volumes of several sizes.',
    ),
    sources: ['pingcap/tidb-operator release-1.6: pkg/manager/volumes'],
    before: tidbCluster({}),
    bad: tidbCluster({}).replace('storage: 1Ti', 'storage: 2Ti').replace('replicas: 6', 'replicas: 9'),
    good: tidbCluster({}).replace('replicas: 6', 'replicas: 9'),
  },
  {
    code: 'k8s/tiflash-scale-in',
    severity: 'information',
    title: tr('Fewer TiFlash than a table may want'),
    why: tr(
      'TiDB Operator does not look at the tables. Where one wants more TiFlash replicas than Pods are left, PD has no place for the copies of the store that leaves: it stays Offline, and the Pod stays with it.',
    ),
    sources: [`${docs}/scale-a-tidb-cluster`],
    before: tidbCluster({ spec: tiflash(['500Gi'], 3) }),
    bad: tidbCluster({ spec: tiflash(['500Gi'], 2) }),
    good: tidbCluster({ spec: tiflash(['500Gi'], 4) }),
  },
  {
    code: 'k8s/storage-class-changed',
    title: tr('Another storage class for volumes that are there'),
    why: tr(
      'The class of a volume is fixed when it is made. Only with its feature VolumeModifying, and only for some drivers, TiDB Operator changes what is behind a volume.',
    ),
    sources: ['pingcap/tidb-operator release-1.6: pkg/manager/volumes'],
    before: tidbCluster({ tikv: 'storageClassName: gp3' }),
    bad: tidbCluster({ tikv: 'storageClassName: io2' }),
    good: tidbCluster({ tikv: 'storageClassName: gp3' }),
  },
];

const policy: UpdateRow = {
  code: 'k8s/policy-moves-nothing',
  severity: 'information',
  title: tr('A policy that moves nothing'),
  why: tr(
    'TiDB Operator v2 gives an instance its place when it is made, as a selector of Nodes. A changed policy counts for new instances: to move the others, delete them one at a time.',
  ),
  sources: ['pingcap/tidb-operator main: pkg/utils/topology/scheduler.go'],
  before: group(['a', 'b']),
  bad: group(['a', 'b', 'c']),
  good: group(['a', 'b']),
};

export const updateCodes: readonly Described[] = [...rows, policy, ...versionUpdates].map((row) => ({
  code: row.code,
  severity: row.severity ?? 'warning',
  title: row.title,
  why: row.why,
  sources: row.sources,
  example: {
    bad: base + row.bad,
    good: base + (row.good ?? row.before),
    beside: { 'before.yaml': row.before },
  },
}));
