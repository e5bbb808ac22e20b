/** Builds the fix for a port conflict. The fix picks the next free port on the machine, skipping all default ports. */

import type { Edit, Fix } from '../../base/findings/finding';
import { tr } from '../../base/messages/message';
import { insertKey, replaceScalar } from '../../base/text/edit/edit';
import { scalarAt } from '../../base/text/tree/walk';
import { withPort } from '../../input/formats/tiup/dirs';
import {
  type EffectiveInstance,
  type EffectiveTopology,
  hostOf,
  idOf,
  numberOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { monitored } from '../../input/schemas/tiup/map-sections';
import { defaultPorts } from '../../input/schemas/tiup/topology';
import { choiceFix } from '../messages';
import { absoluteDirs } from './shared-dirs';

const title = tr('Give {field} the free port {port}');

const maxPort = 65_535;
/** How far above the conflicting port to search. */
const maxSearchedPorts = 1000;

/** A port of an instance. */
export interface UsedPort {
  readonly instance: EffectiveInstance;
  /** The field of the instance that sets the port, such as `status_port`. */
  readonly field: string;
  readonly port: number;
}

/** Returns a function that builds the fix for a conflicting port. The ports in use are collected on its first call. */
export function freePortFixer(topology: EffectiveTopology): (conflictingPort: UsedPort) => Fix[] {
  let usage: InUse | undefined;
  return ({ instance, field, port }) => {
    usage ??= collectInUse(topology);
    const { ports } = usage;
    const host = hostOf(instance);
    for (
      let candidate = port + 1;
      port > 0 && candidate <= Math.min(maxPort, port + maxSearchedPorts);
      candidate++
    ) {
      if (ports.has(`${host} ${candidate}`) || ports.has(`* ${candidate}`) || defaultPorts.has(candidate))
        continue;
      const portChanges = portEdits(instance, field, candidate);
      const dirChanges = dirEdits(instance, field, candidate, usage);
      if (portChanges.length === 0 || dirChanges === undefined) return [];
      return choiceFix(title, { field, port: candidate }, [...portChanges, ...dirChanges]);
    }
    return [];
  };
}

/** Returns edits that replace the port, or that insert it after the instance's host and other ports. */
function portEdits({ node, section }: EffectiveInstance, field: string, port: number): readonly Edit[] {
  const scalar = scalarAt(node, field);
  if (scalar !== undefined) return replaceScalar(scalar, port);
  const insertAfter = node.pairs.findLast(
    ({ key }) => key.text === 'host' || section.ports.includes(key.text),
  );
  return insertKey(node, field, port, insertAfter);
}

/**
 * Returns the edits that adapt the instance's directories to a new port. Directories such as `/data/tikv-20160` are
 * named after the instance's main port, so they are renamed with it. Returns undefined, meaning no fix, if a directory
 * would still be shared with another instance. The instance was then probably pasted and belongs on another machine.
 */
function dirEdits(
  instance: EffectiveInstance,
  field: string,
  port: number,
  { dirs, timesListed }: InUse,
): readonly Edit[] | undefined {
  const { node, values, section } = instance;
  const isMainPort = field === section.mainPort;
  // Only the main port appears in directory names, so other ports need no edits. But an instance that is listed twice
  // will need a new main port as well. For such an instance, go on and check the directories with its main port + 1.
  if (!isMainPort && timesListed.get(entryKeyOf(instance)) === 1) return [];
  const oldMainPort = numberOf(values, section.mainPort);
  const renamedDirs = dirFields.map((name) => {
    return [name, withPort(textOf(values, name), oldMainPort, isMainPort ? port : oldMainPort + 1)] as const;
  });
  const currentDirs = dirsOf(instance);
  const isStillShared = renamedDirs
    .flatMap(([, dir]) => absoluteDirs(dir))
    .some((dir) => (dirs.get(`${hostOf(instance)} ${dir}`) ?? 0) > (currentDirs.has(dir) ? 1 : 0));
  if (isStillShared) return undefined;
  return renamedDirs.flatMap(([name, dir]) => {
    const scalar = scalarAt(node, name);
    return !isMainPort || scalar === undefined || scalar.text === dir ? [] : replaceScalar(scalar, dir);
  });
}

const dirFields = ['deploy_dir', 'data_dir', 'log_dir'];

function dirsOf({ values }: EffectiveInstance): ReadonlySet<string> {
  return new Set(dirFields.flatMap((name) => absoluteDirs(textOf(values, name))));
}

/** The ports, directories and addresses that the instances of a topology use. */
interface InUse {
  /** The ports in use, as `host port`. Ports that are used on every machine have the host `*`. */
  readonly ports: ReadonlySet<string>;
  /** The number of instances that use each directory, by `host directory`. */
  readonly dirs: ReadonlyMap<string, number>;
  /** How often each instance is listed, by `entryKeyOf`. */
  readonly timesListed: ReadonlyMap<string, number>;
}

function collectInUse({ instances, monitored: values }: EffectiveTopology): InUse {
  const ports = new Set<string>();
  const dirs = new Map<string, number>();
  const entries = new Map<string, number>();
  const increment = (counts: Map<string, number>, key: string) => counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const instance of instances) {
    const host = hostOf(instance);
    for (const field of instance.section.ports) ports.add(`${host} ${numberOf(instance.values, field)}`);
    for (const dir of dirsOf(instance)) increment(dirs, `${host} ${dir}`);
    increment(entries, entryKeyOf(instance));
  }
  for (const { name, type } of monitored.fields) {
    if (type === 'port') ports.add(`* ${numberOf(values, name)}`);
  }
  return { ports, dirs, timesListed: entries };
}

/** Returns the instance's section, address and main port as one key. */
function entryKeyOf(instance: EffectiveInstance): string {
  return `${instance.section.name} ${idOf(instance)}`;
}
