/**
 * The edit `tiflash-s3 bucket=B endpoint=URL [write=N] [compute=N]`: Write Nodes and Compute Nodes take the place of
 * coupled TiFlash. Source: TiDB documentation, tiflash-disaggregated-and-s3.
 */

import { advisedShapes } from '../../base/facts/hardware';
import { atLeast } from '../../base/facts/versions';
import { type Message, message, tr } from '../../base/messages/message';
import { type Result, refused } from '../../base/result';
import { replaceScalar, setPath } from '../../base/text/edit/edit';
import { asMap, mapAt, textAt } from '../../base/text/tree/walk';
import { setShared } from '../../edits/set-shared';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import { instancesOf } from '../../model/sizing/components';
import { scalarSetting } from '../../rules/settings';
import { switchKey } from '../../rules/tiflash/tidb-switch';
import { editNote } from '../../workspace/proposal/note';
import type { Proposal } from '../../workspace/proposal/proposal';
import { descriptionOf } from '../../workspace/proposal/proposal';
import { cacheCapacity, s3Settings } from '../new/tiflash-s3';
import { leaderPlacesOf } from './leader-rules';
import { locationOf, nodesIn, storesOf } from './locations';
import { adding, removing, times } from './machines';
import { countOf, maxMachines, pairsOf } from './operands';
import { changed, type EditStep, inTurn, withNotes } from './steps';

export interface TiflashS3Edit {
  readonly kind: 'tiflash-s3';
  readonly bucket: string;
  readonly endpoint: string;
  readonly write: number;
  readonly compute: number;
}

const messages = {
  bucket: tr('Give only the name of the bucket, such as `orders-lake`.'),
  endpoint: tr(
    'Give the address of the service without keys, bucket or path, such as `https://s3.us-east-1.amazonaws.com`.',
  ),
  version: tr(
    'TiFlash on S3 needs v7.0 or newer, and this cluster has {version}. Upgrade it first, or use `add 2 tiflash` for local disks.',
  ),
  keys: tr(
    'The files contain no access keys for S3. Give the new machines an IAM role for the bucket, or set S3_ACCESS_KEY_ID and S3_SECRET_ACCESS_KEY on them. No other cluster may use the path {root} in the bucket.',
  ),
  rebuilt: tr('The coupled TiFlash nodes are removed first, and their replicas are built again from TiKV.'),
};

export const alreadyOnS3 = tr(
  'TiFlash is on S3 already.<cli> Use `add tiflash-write` or `add tiflash-compute` for more nodes.</cli>',
);

export const tiflashS3Keys = ['bucket', 'endpoint', 'write', 'compute'] as const;

/** The number of Write Nodes, and of Compute Nodes, if the edit names none. */
export const defaultS3Nodes = 2;

export function bucketProblem(text: string): Message | undefined {
  return /^\w[\w.-]*$/.test(text) ? undefined : message(messages.bucket);
}

export function endpointProblem(text: string): Message | undefined {
  return /^https?:\/\/(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?\/?$/i.test(text)
    ? undefined
    : message(messages.endpoint);
}

/** Reads the words after `tiflash-s3`. Returns undefined if they have another form. */
export function parseTiflashS3(words: readonly string[]): Result<TiflashS3Edit> | undefined {
  const pairs = pairsOf(words, tiflashS3Keys) ?? {};
  const { bucket, endpoint } = pairs;
  if (bucket === undefined || endpoint === undefined) return undefined;
  const problem = bucketProblem(bucket) ?? endpointProblem(endpoint);
  if (problem !== undefined) return { ok: false, problem };
  const [write, compute] = [
    countOf(pairs.write ?? String(defaultS3Nodes), maxMachines),
    countOf(pairs.compute ?? String(defaultS3Nodes), maxMachines),
  ];
  if (!write.ok) return write;
  if (!compute.ok) return compute;
  return {
    ok: true,
    result: { kind: 'tiflash-s3', bucket, endpoint, write: write.result, compute: compute.result },
  };
}

/** Returns the proposal with TiFlash on S3. */
export function tiflashS3(proposal: Proposal, edit: TiflashS3Edit): Result<Proposal> {
  const version = proposal.cluster.version.value;
  if (!atLeast(version, 'v7.0.0')) return refused(messages.version, { version });
  const described = descriptionOf(proposal);
  const old = described.nodes.filter(({ role }) => role === 'tiflash');
  if (old.length > instancesOf(proposal.cluster, 'tiflash').length) return refused(alreadyOnS3);
  // Of two cities, the near one runs the queries.
  const { far } = leaderPlacesOf(proposal);
  const farNodes = far ? nodesIn(described, { [far.key]: far.value }) : [];
  const nearStore = storesOf(described).find((store) => !farNodes.includes(store));
  const place = far && nearStore ? locationOf(nearStore, [far.key]) : {};
  const addingNodes =
    (mode: 'write' | 'compute'): EditStep =>
    (before) => {
      const oldIds = new Set(before.cluster.instances.map(({ id }) => id));
      const configuring: EditStep = (one) =>
        changed(one, {
          edits: one.cluster.instances.flatMap((instance) => {
            const map = oldIds.has(instance.id) ? undefined : asMap(instance.node);
            return map ? setPath(map, ['config'], settingsOf(one.cluster, instance, mode, edit)) : [];
          }),
        });
      return inTurn(adding(times(edit[mode], `tiflash-${mode}`, place)), configuring)(before);
    };
  const notes = [
    ...(old.length > 0 ? [editNote('danger', messages.rebuilt)] : []),
    editNote('danger', messages.keys, { root: s3Settings.root }),
  ];
  return inTurn(
    addingNodes('write'),
    addingNodes('compute'),
    removing(old),
    switchingTidb,
  )(withNotes(proposal, ...notes));
}

/** Returns a node's own `config`. A scale-out ignores `server_configs`, so each node names the bucket. */
function settingsOf(
  cluster: Cluster,
  instance: Instance,
  mode: 'write' | 'compute',
  { bucket, endpoint }: TiflashS3Edit,
) {
  const deployDir = textAt(mapAt(asMap(cluster.root), 'global'), 'deploy_dir');
  const folder =
    dataDirOf(instance) ??
    `${deployDir?.startsWith('/') ? deployDir.replace(/\/$/, '') : '/tidb-data'}/tiflash-data`;
  const tiflashDiskBytes = instance.resources.diskBytes?.value ?? advisedShapes.physical.tiflash.diskBytes;
  return {
    'flash.disaggregated_mode': `tiflash_${mode}`,
    'storage.s3.endpoint': endpoint,
    'storage.s3.bucket': bucket,
    'storage.s3.root': s3Settings.root,
    'storage.main.dir': [folder],
    ...(mode === 'compute' && {
      'storage.remote.cache.dir': `${folder}-cache`,
      'storage.remote.cache.capacity': cacheCapacity({ tiflashDiskBytes }),
    }),
  };
}

/** Turns TiDB's switch on wherever it is stated, and for the other servers in `server_configs`. */
const switchingTidb: EditStep = (proposal) => {
  const { cluster } = proposal;
  const root = asMap(cluster.root);
  const stated = new Set(
    instancesOf(cluster, 'tidb').map((server) => scalarSetting(cluster, server, switchKey)),
  );
  return changed(proposal, {
    edits: [...stated].flatMap((scalar) =>
      scalar ? replaceScalar(scalar, true) : root ? setShared(root, 'tidb', [switchKey], true) : [],
    ),
  });
};
