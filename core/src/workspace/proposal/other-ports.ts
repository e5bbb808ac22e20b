/**
 * Gives other ports to the TiKV stores of a proposal whose `data_dir` changes. TiUP cannot change that folder, and a new
 * store can only start beside the old one if they share no port and no folder.
 */

import { cached } from '../../base/collections/maps';
import type { FileChange } from '../../base/text/edit/checked-edits';
import { setPath } from '../../base/text/edit/edit';
import { textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { type EffectiveInstance, numberOf } from '../../input/formats/tiup/effective';
import { topologyOf } from '../../input/formats/tiup/of-cluster';
import { deployedAs } from '../../model/difference/tiup-fields';
import { changesOf, differenceIn, type Proposal, proposalBetween, withChanges } from './proposal';

type Fields = ReadonlyMap<string, string | number>;

export interface OtherPorts {
  readonly proposal: Proposal;
  /** The edits of the proposal's files. */
  readonly changes: readonly FileChange[];
  /** The stores by their ids in the unedited files, with the fields that they got. */
  readonly stores: readonly { readonly id: string; readonly fields: Fields }[];
}

/** TiKV's ports, each with the field of its advertised address. */
const portFields = [
  ['port', 'advertise_addr'],
  ['status_port', 'advertise_status_addr'],
] as const;

/** Returns the proposal with other ports. Returns undefined if no store needs them, or if the file cannot be edited. */
export function withOtherPorts(wanted: Proposal): OtherPorts | undefined {
  const { before, after, redeployed } = differenceIn(wanted);
  const usedPorts = new Map<string, Set<number>>();
  const stores = redeployed.flatMap(([oldStore, newStore]) => {
    const [old, now] = [deployedAs(before, oldStore), deployedAs(after, newStore)];
    if (
      old?.section.role !== 'tikv' ||
      now?.section.role !== 'tikv' ||
      old.values.data_dir === now.values.data_dir
    )
      return [];
    const used = cached(
      usedPorts,
      now.host,
      () => new Set([before, after].flatMap((one) => portsOn(one, now.host))),
    );
    return { id: newStore.id, node: now.node, fields: separatingFields(old, now, used) };
  });
  if (stores.length === 0) return undefined;
  const changes = changesOf(
    wanted,
    stores.flatMap(({ node, fields }) => [...fields].flatMap(([key, value]) => setPath(node, [key], value))),
  );
  if (!changes.ok) return undefined;
  const edited = withChanges(wanted, changes.result);
  return edited.ok
    ? { proposal: proposalBetween(wanted.today, edited.result), changes: changes.result, stores }
    : undefined;
}

function portsOn(cluster: Cluster, host: string): number[] {
  const { instances, monitored } = topologyOf(cluster);
  return [monitored, ...instances.flatMap((one) => (one.host === host ? [one.values] : []))].flatMap(
    (values) => Object.keys(values).flatMap((name) => (name.endsWith('port') ? numberOf(values, name) : [])),
  );
}

/** Returns the fields that keep a new store apart from the old one, and adds its ports to `usedPorts`. */
function separatingFields(old: EffectiveInstance, now: EffectiveInstance, usedPorts: Set<number>): Fields {
  const fields = new Map<string, string | number>();
  const isShared = (name: string) => old.values[name] === now.values[name];
  for (const [name, addressName] of portFields.filter(([name]) => isShared(name))) {
    let port = numberOf(now.values, name);
    while (usedPorts.has(port)) port++;
    usedPorts.add(port);
    fields.set(name, port);
    const address = textAt(now.node, addressName);
    if (address) fields.set(addressName, address.replace(/\d+$/, `${port}`));
  }
  // A folder that is not written follows the port by itself, and a relative `log_dir` follows `deploy_dir`.
  const [oldPort, port] = [`${old.values.port}`, `${fields.get('port') ?? now.values.port}`];
  const deployDir = `${now.values.deploy_dir}`;
  const renamed = (folder: string) =>
    folder.includes(oldPort) ? folder.replaceAll(oldPort, port) : `${folder.replace(/\/$/, '')}-${port}`;
  for (const name of ['deploy_dir', 'log_dir']) {
    const folder = textAt(now.node, name);
    if (!folder || (name !== 'deploy_dir' && !folder.startsWith('/'))) continue;
    // TiUP deletes the old `deploy_dir` with all that is in it.
    if (isShared('deploy_dir') && folder.startsWith(`${deployDir}/`))
      fields.set(name, renamed(deployDir) + folder.slice(deployDir.length));
    else if (isShared(name)) fields.set(name, renamed(folder));
  }
  return fields;
}
