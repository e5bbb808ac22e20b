/** Names and orders the nodes of a picture, for the page and for the SVG. */

import type { PictureMachine, TopologyInstance } from '#core/model';
import { roleName } from '../role-names';

/** The roles of the first row, in the order in which a query passes through them. */
export const serviceOrder = ['tiproxy', 'tidb', 'pd', 'tso', 'scheduling', 'ticdc'];

const modeNames = { write: 'TiFlash Write', compute: 'TiFlash Compute' };

/**
 * Returns the name of a node's role. A TiKV that `isAlone` on a machine with a name has that name.
 * `withMachine` adds the machine's name to any other node that is alone there.
 */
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
