/**
 * Finds clashing ports and directories between two clusters that share a TiUP control machine. The exporters are the
 * two monitoring agents that TiUP runs on every machine.
 */

import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import { absDir, withParents } from '../../input/formats/tiup/dirs';
import {
  type EffectiveInstance,
  type EffectiveTopology,
  hostOf,
  machineOf,
  numberOf,
  placeOf,
  textOf,
} from '../../input/formats/tiup/effective';
import { dataDirs, expandRelativeDirs, logDir } from '../../input/formats/tiup/expand';
import { related } from '../messages';
import type { Template, Violation } from '../rule';

const messages = {
  port: tr(
    '{other} of the cluster {cluster} already uses port {port} of {host}: {field} of this {section} entry needs another one. TiUP refuses to deploy if it knows both clusters.',
  ),
  dir: tr(
    '{other} of the cluster {cluster} already uses {dir} on {host}: {field} of this {section} entry needs another one. TiUP refuses to deploy if it knows both clusters.',
  ),
  nested: tr(
    'On {host}, {dir} ({field} of this {section} entry) and {otherDir} ({other} of the cluster {cluster}) are nested: removing one destroys the other. TiUP does not notice. Move one of them.',
  ),
  other: tr('It is used here'),
} as const;

/** The name of the topology's section for the exporters. */
const exportersSection = 'monitored';

/** A port or a directory that an instance or an exporter uses. */
interface Use<T> {
  /** The port number or the path. */
  readonly portOrDir: T;
  readonly field: string;
  readonly section: string;
  readonly machine: string;
  /** True if the instance sets `ignore_exporter`, so that its cluster deploys no exporters on the machine. */
  readonly ignoresExporter: boolean;
  readonly at: Place;
}

/** Reports the ports of `topology` that the other cluster uses. The exporters' ports count once for each host. */
export function* crossClusterPorts(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  otherName: string,
): Iterable<Violation> {
  for (const [mine, theirs] of clashes(usedPorts(topology), usedPorts(other), eitherIsExporter)) {
    yield clashViolation(messages.port, mine, theirs, { port: mine.portOrDir, cluster: otherName });
  }
}

/** Reports the directories that both clusters use. Like TiUP, it finds only equal directories, not nested ones. */
export function* crossClusterDirs(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  otherName: string,
): Iterable<Violation> {
  for (const [mine, theirs] of clashes(usedDirs(topology), usedDirs(other), bothAreExporters)) {
    yield clashViolation(messages.dir, mine, theirs, { dir: mine.portOrDir, cluster: otherName });
  }
}

/** Reports a directory inside a data directory of the other cluster, or the reverse. TiUP does not check this. */
export function* crossClusterNesting(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  otherName: string,
): Iterable<Violation> {
  const ownDirs = [...usedDirs(topology)].filter(({ section }) => section !== exportersSection);
  const otherDirs = [...usedDirs(other)].filter(({ section }) => section !== exportersSection);
  // In each pair, this cluster's directory comes first.
  const nestedPairs = [
    ...pairsWithParentDataDir(ownDirs, otherDirs),
    ...pairsWithParentDataDir(otherDirs, ownDirs).map(([inner, outer]) => [outer, inner] as const),
  ];
  for (const [mine, theirs] of nestedPairs) {
    yield clashViolation(messages.nested, mine, theirs, {
      dir: mine.portOrDir,
      otherDir: theirs.portOrDir,
      cluster: otherName,
    });
  }
}

/** Pairs each candidate with its nearest enclosing data directory. Searches the `possibleParents` on the same machine. */
function pairsWithParentDataDir(candidates: readonly Use<string>[], possibleParents: readonly Use<string>[]) {
  const keyOf = (machine: string, dir: string) => `${machine} ${dir}`;
  const dataDirsByKey = new Map(
    possibleParents
      .filter(({ field }) => field === 'data_dir')
      .map((dataDir) => [keyOf(dataDir.machine, dataDir.portOrDir), dataDir]),
  );
  return candidates.flatMap((inner) => {
    const [, ...parents] = withParents(inner.portOrDir);
    const outer = parents
      .map((dir) => dataDirsByKey.get(keyOf(inner.machine, dir)))
      .find((found) => found !== undefined);
    return outer === undefined ? [] : [[inner, outer] as const];
  });
}

/** Tests a pair of uses of the same port or directory. */
type PairTest = (one: Use<unknown>, other: Use<unknown>) => boolean;
const eitherIsExporter: PairTest = (one, other) =>
  one.section === exportersSection || other.section === exportersSection;
const bothAreExporters: PairTest = (one, other) =>
  one.section === exportersSection && other.section === exportersSection;

/**
 * Yields the pairs that use the same port or directory on one machine. If either side sets `ignore_exporter`, clashes
 * of exporters are skipped. `isExporterClash` recognizes those.
 */
function* clashes<T>(
  mine: Iterable<Use<T>>,
  theirs: Iterable<Use<T>>,
  isExporterClash: PairTest,
): Iterable<readonly [Use<T>, Use<T>]> {
  const theirsByKey = groupBy(theirs, ({ machine, portOrDir }) => `${machine} ${portOrDir}`);
  for (const used of mine) {
    const other = (theirsByKey.get(`${used.machine} ${used.portOrDir}`) ?? []).find(
      (candidate) =>
        !(isExporterClash(used, candidate) && (used.ignoresExporter || candidate.ignoresExporter)),
    );
    if (other !== undefined) yield [used, other];
  }
}

function* usedPorts(topology: EffectiveTopology): Iterable<Use<number>> {
  for (const instance of topology.instances) {
    for (const field of instance.section.ports) {
      const port = numberOf(instance.values, field);
      if (port > 0) yield { ...ownerOf(instance), portOrDir: port, field, at: placeOf(instance, field) };
    }
  }
  for (const [instance] of groupBy(topology.instances, hostOf).values()) {
    for (const field of ['node_exporter_port', 'blackbox_exporter_port']) {
      const port = numberOf(topology.monitored, field);
      yield {
        ...ownerOf(instance),
        section: exportersSection,
        portOrDir: port,
        field,
        at: placeOf(instance, 'host'),
      };
    }
  }
}

function* usedDirs(unexpanded: EffectiveTopology): Iterable<Use<string>> {
  const topology = expandRelativeDirs(unexpanded);
  const user = textOf(topology.global, 'user');
  for (const instance of topology.instances) {
    const useOf = (field: string, dir: string) => {
      return { ...ownerOf(instance), portOrDir: absDir(user, dir), field, at: placeOf(instance, field) };
    };
    yield useOf('deploy_dir', textOf(instance.values, 'deploy_dir'));
    for (const dir of dataDirs(instance)) yield useOf('data_dir', dir);
    yield useOf('log_dir', logDir(instance));
  }
  for (const [instance] of groupBy(topology.instances, hostOf).values()) {
    for (const field of ['deploy_dir', 'data_dir', 'log_dir']) {
      const dir = textOf(topology.monitored, field);
      yield {
        ...ownerOf(instance),
        section: exportersSection,
        portOrDir: dir,
        field,
        at: placeOf(instance, 'host'),
      };
    }
  }
}

/** Returns the fields of a `Use` that describe the instance. */
function ownerOf(instance: EffectiveInstance) {
  const ignoresExporter = instance.values.ignore_exporter === true;
  return { section: instance.section.name, machine: machineOf(instance), ignoresExporter };
}

/** Builds the violation for a clash. It is reported in this cluster, with the other cluster's use as a related place. */
function clashViolation<T extends string | number>(
  template: Template,
  mine: Use<T>,
  theirs: Use<T>,
  args: NonNullable<Violation['args']>,
): Violation {
  const { field, section, machine } = mine;
  return {
    at: mine.at,
    template,
    args: { ...args, field, section, host: machine, other: `${theirs.section} (${theirs.field})` },
    related: [related(theirs.at, messages.other)],
  };
}
