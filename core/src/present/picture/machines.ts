/** Finds the machines of a picture in the tree of locations, and gives each a short name. */

import { type Language, trAs, translate } from '../../base/messages/message';
import { isMachineLevel } from '../../input/cluster/level-names';
import { isStandIn } from '../../input/cluster/stand-ins';
import type { MachineGroup, PictureMachine } from '../../model/results/picture/picture';
import type { TopologyInstance, TopologyNode } from '../../model/results/picture/topology';

const newName = trAs('node', 'new');

/** Returns true for a machine, and for a label such as `host` that names one. */
function isMachine({ kind, level, children }: TopologyNode): boolean {
  return kind === 'machine' || (kind === 'label' && isMachineLevel(level) && children.length === 0);
}

export function componentKeyOf({ role, tiflashMode }: TopologyInstance): string {
  return tiflashMode === undefined ? role : `${role}-${tiflashMode}`;
}

export function addressOf({ domains }: TopologyNode): string | undefined {
  return domains.findLast((domain) => domain.startsWith('machine='))?.slice('machine='.length);
}

function addressesIn(node: TopologyNode): string[] {
  return [addressOf(node) ?? [], node.children.flatMap(addressesIn)].flat();
}

type Naming = Pick<PictureMachine, 'name' | 'isNamed'>;

/** Returns a function that names a machine by its label, or else by its IP address or its short host name. */
export function machineNamer(topology: TopologyNode, language: Language): (node: TopologyNode) => Naming {
  const isIpv4 = (text: string) => /^\d+(\.\d+){3}$/.test(text);
  const addresses = [...new Set(addressesIn(topology))];
  const hostNames = addresses.filter((one) => !isIpv4(one)).map((one) => one.split('.', 1).join());
  const areHostNamesUnique = new Set(hostNames).size === hostNames.length;
  const shortName = (name: string, address: string | undefined) => {
    // A Pod's name starts with that of its cluster.
    if (address === undefined)
      return name.startsWith(`${topology.name}-`) ? name.slice(topology.name.length + 1) : name;
    if (isStandIn(address)) return translate(newName, language);
    if (name !== address || isIpv4(name)) return name;
    return areHostNamesUnique ? name.split('.', 1).join() : name;
  };
  return (node) => {
    const address = addressOf(node);
    return {
      name: shortName(node.name, address),
      isNamed: address === undefined || (node.name !== address && !isStandIn(address)),
    };
  };
}

/** Returns the racks and the machines below a location. */
export function groupOf(
  node: TopologyNode,
  describe: (machine: TopologyNode) => Naming & Pick<PictureMachine, 'hardware'>,
): MachineGroup {
  const machines = [...ownMachinesOf(node), ...node.children.filter(isMachine)].map((machine) => ({
    node: machine,
    instances: machine.instances,
    ...describe(machine),
  }));
  const racks = node.children.filter((child) => !isMachine(child)).map((rack) => groupOf(rack, describe));
  return { node, racks, machines };
}

/** Returns the Pods of a location, or its only machine, which the tree has merged into it. */
function ownMachinesOf(node: TopologyNode): TopologyNode[] {
  const address = addressOf(node);
  const blank = { kind: 'machine', level: '', children: [] } as const;
  return address === undefined
    ? node.instances.map((pod) => ({ ...blank, name: pod.id, domains: [], instances: [pod] }))
    : [{ ...blank, name: address, domains: [`machine=${address}`], instances: node.instances }];
}

export function machinesIn({ racks, machines }: MachineGroup): PictureMachine[] {
  return [...racks.flatMap(machinesIn), ...machines];
}
