/** Names the nodes of a picture, for the page and for the SVG. */

import type { PictureMachine, TopologyInstance } from '#core/model';
import { roleName } from '../role-names';

const modeNames = { write: 'TiFlash Write', compute: 'TiFlash Compute' };

/** Returns the name of a node's role. A TiKV that `isAlone` on a machine with a name has that name. */
export function nodeName(
  { role, tiflashMode }: TopologyInstance,
  { name, isNamed }: PictureMachine,
  isAlone: boolean,
  withMachine = false,
): string {
  if (tiflashMode !== undefined) return modeNames[tiflashMode];
  if (role === 'tikv' && isAlone && isNamed) return name;
  return withMachine && isAlone && name ? `${roleName(role)} ${name}` : roleName(role);
}
