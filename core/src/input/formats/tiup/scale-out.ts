/** Joins a scale-out file with the cluster that it extends. */

import { asMap } from '../../../base/text/tree/walk';
import type { Cluster } from '../../cluster/cluster';
import { readInstance } from './instance';
import { serverItems } from './items';
import { readInheritedValues } from './shared';

/**
 * Returns the cluster after the scale-out, with the instances of both `base` and `scaleOut`. TiUP ignores the
 * `global`, `monitored` and `server_configs` of a scale-out file, so the new instances inherit only from the base.
 */
export function joinScaleOut(scaleOut: Cluster, base: Cluster): Cluster {
  const inheritedValues = readInheritedValues(asMap(base.root));
  const addedInstances = serverItems(asMap(scaleOut.root)).flatMap(({ section, items }) =>
    items.map((item) => readInstance(item, section, inheritedValues)),
  );
  return {
    ...scaleOut,
    base: base.path,
    name: base.name,
    tiupName: scaleOut.tiupName ?? base.tiupName,
    sshLogin: scaleOut.sshLogin ?? base.sshLogin,
    version: scaleOut.version.origin === 'default' ? base.version : scaleOut.version,
    instances: [...base.instances, ...addedInstances],
    replication: base.replication,
    root: base.root,
    scaleOutRoot: scaleOut.root,
    fragment: base.fragment,
    missing: base.missing,
    shown: base.shown,
  };
}
