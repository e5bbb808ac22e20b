/** Which documents of a file are objects of TiDB Operator v2. */

import type { MapNode, ParsedFile, Place } from '../../../../base/text/tree/node';
import { mapAt, textAt } from '../../../../base/text/tree/walk';
import { groupsApi } from '../../../schemas/operator/groups';
import { isKindOf } from '../../../schemas/operator/schema';
import { kindOf, objectsOf } from '../kind';

/** An object as it names itself. */
export interface GroupObject {
  readonly kind: string;
  readonly name: string;
  /** Empty where the manifest leaves it to `kubectl`. */
  readonly namespace: string;
  /** The cluster that it belongs to: its own name for a `Cluster`. */
  readonly cluster: string;

  readonly root: MapNode;
  /** Its document's. */
  readonly place: Place;
}

/** The objects of a file in their order, those in a `List` too. */
export function groupObjects(parsed: ParsedFile): GroupObject[] {
  return parsed.documents.flatMap(({ root, place }) =>
    objectsOf(root)
      .filter(isOurs)
      .map((object) => read(object, place)),
  );
}

/** Any version of the group: that another one is served by nobody is a finding, not another kind. */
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
