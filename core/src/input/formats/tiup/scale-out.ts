/** Joins a scale-out file with the cluster that it extends. */

import { asMap } from '../../../base/text/tree/walk';
import type { Cluster } from '../../cluster/cluster';
import { readInstance } from './instance';
import { serverItems } from './items';
import { readShared } from './shared';

/**
 * Returns the cluster after the scale-out, with the base's instances and the file's. TiUP ignores the `global`,
 * `monitored` and `server_configs` of a scale-out file, so the new instances inherit only from the base.
 */
export function joinScaleOut(addition: Cluster, base: Cluster): Cluster {
  const shared = readShared(asMap(base.root));
  const added = serverItems(asMap(addition.root)).flatMap(({ section, items }) =>
    items.map((item) => readInstance(item, section, shared)),
  );
  return {
    ...addition,
    name: base.name,
    version: addition.version.origin === 'default' ? base.version : addition.version,
    instances: [...base.instances, ...added],
    replication: base.replication,
    root: base.root,
    fragment: base.fragment,
    missing: base.missing,
    shown: base.shown,
  };
}
