/** Detects the objects of TiDB Operator v2 in a file. */

import type { MapNode, ParsedFile, Place } from '../../../../base/text/tree/node';
import { mapAt, textAt } from '../../../../base/text/tree/walk';
import { operatorV2ApiVersion } from '../../../schemas/operator/groups';
import { isKindOf } from '../../../schemas/operator/schema';
import { kindOf, objectsOf } from '../kind';

/** An object of TiDB Operator v2: a `Cluster`, or an object that belongs to one, such as a TiKVGroup. */
export interface GroupObject {
  readonly kind: string;
  readonly name: string;
  /** Empty if the manifest leaves the namespace to `kubectl`. */
  readonly namespace: string;
  /** The name of the object's cluster. For a `Cluster`, its own name. */
  readonly cluster: string;

  /** The object's YAML map. */
  readonly root: MapNode;
  /** The place of the YAML document that contains the object. */
  readonly place: Place;
}

/** Returns the objects of a file in order, including the items of a Kubernetes `List`. */
export function groupObjects(parsed: ParsedFile): GroupObject[] {
  return parsed.documents.flatMap(({ root, place }) =>
    objectsOf(root)
      .filter(isOperatorV2Object)
      .map((object) => readObject(object, place)),
  );
}

/**
 * Returns whether an object belongs to TiDB Operator v2's API group. A wrong version is accepted here and reported
 * later.
 */
function isOperatorV2Object(map: MapNode): boolean {
  const apiGroup = operatorV2ApiVersion.slice(0, operatorV2ApiVersion.indexOf('/'));
  if ((textAt(map, 'apiVersion') ?? '').split('/')[0] !== apiGroup) return false;
  return isKindOf(apiGroup, kindOf(map));
}

function readObject(root: MapNode, place: Place): GroupObject {
  const metadata = mapAt(root, 'metadata');
  const kind = kindOf(root);
  const name = textAt(metadata, 'name') ?? '';
  const cluster = kind === 'Cluster' ? name : (textAt(mapAt(root, 'spec', 'cluster'), 'name') ?? '');
  return { kind, name, namespace: textAt(metadata, 'namespace') ?? '', cluster, root, place };
}
