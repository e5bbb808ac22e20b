/** Detects the objects of TiDB Operator v2 in a file. */

import type { MapNode, ParsedFile, Place } from '../../../../base/text/tree/node';
import { mapAt, textAt } from '../../../../base/text/tree/walk';
import { groupsApi } from '../../../schemas/operator/groups';
import { isKindOf } from '../../../schemas/operator/schema';
import { kindOf, objectsOf } from '../kind';

/** An object of TiDB Operator v2 with its kind and name. */
export interface GroupObject {
  readonly kind: string;
  readonly name: string;
  /** Empty if the manifest leaves the namespace to `kubectl`. */
  readonly namespace: string;
  /** The name of the object's cluster. For a `Cluster`, its own name. */
  readonly cluster: string;

  readonly root: MapNode;
  /** The place of the object's document. */
  readonly place: Place;
}

/** Returns the objects of a file in order, including the items of a `List`. */
export function groupObjects(parsed: ParsedFile): GroupObject[] {
  return parsed.documents.flatMap(({ root, place }) =>
    objectsOf(root)
      .filter(isOurs)
      .map((object) => read(object, place)),
  );
}

/**
 * Returns whether an object belongs to TiDB Operator v2's API group. A wrong version is accepted here and reported
 * later.
 */
function isOurs(map: MapNode): boolean {
  const group = groupsApi.slice(0, groupsApi.indexOf('/'));
  if ((textAt(map, 'apiVersion') ?? '').split('/')[0] !== group) return false;
  return isKindOf(group, kindOf(map));
}

function read(root: MapNode, place: Place): GroupObject {
  const metadata = mapAt(root, 'metadata');
  const kind = kindOf(root);
  const name = textAt(metadata, 'name') ?? '';
  const cluster = kind === 'Cluster' ? name : (textAt(mapAt(root, 'spec', 'cluster'), 'name') ?? '');
  return { kind, name, namespace: textAt(metadata, 'namespace') ?? '', cluster, root, place };
}
