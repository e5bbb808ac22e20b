/** Builds the fix for a port conflict: the next port that is free on the machine and is no component's default. */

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

const portMost = 65_535;
/** The number of ports above the conflicting one that are searched. */
const stepsMost = 1000;

/** A port of an instance. */
export interface UsedPort {
  readonly instance: EffectiveInstance;
  readonly field: string;
  readonly port: number;
}

/** Returns a function that builds the fix for a conflicting port. The ports in use are collected on its first call. */
export function freePorts(topology: EffectiveTopology): (taken: UsedPort) => Fix[] {
  let all: InUse | undefined;
  return ({ instance, field, port }) => {
    all ??= inUse(topology);
    const { ports } = all;
    const host = hostOf(instance);
    for (let next = port + 1; port > 0 && next <= Math.min(portMost, port + stepsMost); next++) {
      if (ports.has(`${host} ${next}`) || ports.has(`* ${next}`) || defaultPorts.has(next)) continue;
      const own = portEdits(instance, field, next);
      const dirs = dirEdits(instance, field, next, all);
      if (own.length === 0 || dirs === undefined) return [];
      return choiceFix(title, { field, port: next }, [...own, ...dirs]);
    }
    return [];
  };
}

/** Returns edits that replace the port, or that insert it after the instance's host and other ports. */
function portEdits({ node, section }: EffectiveInstance, field: string, port: number): readonly Edit[] {
  const scalar = scalarAt(node, field);
  if (scalar !== undefined) return replaceScalar(scalar, port);
  const behind = node.pairs.findLast(({ key }) => key.text === 'host' || section.ports.includes(key.text));
  return insertKey(node, field, port, behind);
}

/**
 * Returns edits that rename the directories named after the main port. Returns undefined if a directory would still
 * be shared, because an unchanged copy of an entry more likely belongs on another machine.
 */
function dirEdits(
  instance: EffectiveInstance,
  field: string,
  port: number,
  { dirs, entries }: InUse,
): readonly Edit[] | undefined {
  const { node, values, section } = instance;
  const isMain = field === section.mainPort;
  if (!isMain && entries.get(entryOf(instance)) === 1) return [];
  const from = numberOf(values, section.mainPort);
  const moved = dirFields.map((name) => {
    return [name, withPort(textOf(values, name), from, isMain ? port : from + 1)] as const;
  });
  const own = dirsOf(instance);
  const isShared = moved
    .flatMap(([, dir]) => absoluteDirs(dir))
    .some((dir) => (dirs.get(`${hostOf(instance)} ${dir}`) ?? 0) > (own.has(dir) ? 1 : 0));
  if (isShared) return undefined;
  return moved.flatMap(([name, dir]) => {
    const scalar = scalarAt(node, name);
    return !isMain || scalar === undefined || scalar.text === dir ? [] : replaceScalar(scalar, dir);
  });
}

const dirFields = ['deploy_dir', 'data_dir', 'log_dir'];

function dirsOf({ values }: EffectiveInstance): ReadonlySet<string> {
  return new Set(dirFields.flatMap((name) => absoluteDirs(textOf(values, name))));
}

interface InUse {
  /** The ports in use, as `host port`. Ports that are used on every machine have the host `*`. */
  readonly ports: ReadonlySet<string>;
  /** The number of instances that use each directory, by `host directory`. */
  readonly dirs: ReadonlyMap<string, number>;
  /** The number of entries with the same section, address and port. */
  readonly entries: ReadonlyMap<string, number>;
}

function inUse({ instances, monitored: values }: EffectiveTopology): InUse {
  const ports = new Set<string>();
  const dirs = new Map<string, number>();
  const entries = new Map<string, number>();
  const count = (counts: Map<string, number>, key: string) => counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const instance of instances) {
    const host = hostOf(instance);
    for (const field of instance.section.ports) ports.add(`${host} ${numberOf(instance.values, field)}`);
    for (const dir of dirsOf(instance)) count(dirs, `${host} ${dir}`);
    count(entries, entryOf(instance));
  }
  for (const { name, type } of monitored.fields) {
    if (type === 'port') ports.add(`* ${numberOf(values, name)}`);
  }
  return { ports, dirs, entries };
}

function entryOf(instance: EffectiveInstance): string {
  return `${instance.section.name} ${idOf(instance)}`;
}
