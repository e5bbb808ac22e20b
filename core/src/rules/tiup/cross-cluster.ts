/** Finds the ports and directories that two clusters of one TiUP control machine both use. */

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
    '{dir} on {host}, {field} of this {section} entry, and {otherDir}, of {other} of the cluster {cluster}, are inside one another: removing one destroys the other. TiUP does not notice. Move one of them.',
  ),
  other: tr('It is used here'),
} as const;

/** The section name for the exporters, which belong to a machine and not to an instance. */
const exporters = 'monitored';

interface Used<T> {
  readonly what: T;
  readonly field: string;
  readonly section: string;
  readonly machine: string;
  readonly ignoresExporter: boolean;
  readonly at: Place;
}

/** Reports the ports of `topology` that the other cluster uses. The exporters' ports count once for each host. */
export function* crossClusterPorts(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  cluster: string,
): Iterable<Violation> {
  for (const [mine, theirs] of clashes(usedPorts(topology), usedPorts(other), eitherIsExporter)) {
    yield refuse(messages.port, mine, theirs, { port: mine.what, cluster });
  }
}

/** Reports the directories that both clusters use. Like TiUP, it finds only equal directories, not nested ones. */
export function* crossClusterDirs(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  cluster: string,
): Iterable<Violation> {
  for (const [mine, theirs] of clashes(usedDirs(topology), usedDirs(other), bothAreExporters)) {
    yield refuse(messages.dir, mine, theirs, { dir: mine.what, cluster });
  }
}

/** Reports a directory inside a data directory of the other cluster, or the reverse. TiUP does not check this. */
export function* crossClusterNesting(
  topology: EffectiveTopology,
  other: EffectiveTopology,
  cluster: string,
): Iterable<Violation> {
  const own = [...usedDirs(topology)].filter(({ section }) => section !== exporters);
  const theirs = [...usedDirs(other)].filter(({ section }) => section !== exporters);
  const inside = [
    ...within(own, theirs),
    ...within(theirs, own).map(([one, holder]) => [holder, one] as const),
  ];
  for (const [mine, their] of inside) {
    yield refuse(messages.nested, mine, their, { dir: mine.what, otherDir: their.what, cluster });
  }
}

/** Pairs each used directory with the nearest data directory of `holders` that contains it on the same machine. */
function within(used: readonly Used<string>[], holders: readonly Used<string>[]) {
  const keyOf = (machine: string, dir: string) => `${machine} ${dir}`;
  const data = new Map(
    holders
      .filter(({ field }) => field === 'data_dir')
      .map((holder) => [keyOf(holder.machine, holder.what), holder]),
  );
  return used.flatMap((one) => {
    const [, ...parents] = withParents(one.what);
    const holder = parents
      .map((dir) => data.get(keyOf(one.machine, dir)))
      .find((found) => found !== undefined);
    return holder === undefined ? [] : [[one, holder] as const];
  });
}

type Pairing = (one: Used<unknown>, other: Used<unknown>) => boolean;
const eitherIsExporter: Pairing = (one, other) => one.section === exporters || other.section === exporters;
const bothAreExporters: Pairing = (one, other) => one.section === exporters && other.section === exporters;

/** Yields what both clusters use on one machine. A pair that `sparesExporters` is skipped if a side ignores exporters. */
function* clashes<T>(
  mine: Iterable<Used<T>>,
  theirs: Iterable<Used<T>>,
  sparesExporters: Pairing,
): Iterable<readonly [Used<T>, Used<T>]> {
  const taken = groupBy(theirs, ({ machine, what }) => `${machine} ${what}`);
  for (const used of mine) {
    const other = (taken.get(`${used.machine} ${used.what}`) ?? []).find(
      (found) => !(sparesExporters(used, found) && (used.ignoresExporter || found.ignoresExporter)),
    );
    if (other !== undefined) yield [used, other];
  }
}

function* usedPorts(topology: EffectiveTopology): Iterable<Used<number>> {
  for (const instance of topology.instances) {
    for (const field of instance.section.ports) {
      const what = numberOf(instance.values, field);
      if (what > 0) yield { ...ownerOf(instance), what, field, at: placeOf(instance, field) };
    }
  }
  for (const [instance] of groupBy(topology.instances, hostOf).values()) {
    for (const field of ['node_exporter_port', 'blackbox_exporter_port']) {
      const what = numberOf(topology.monitored, field);
      yield { ...ownerOf(instance), section: exporters, what, field, at: placeOf(instance, 'host') };
    }
  }
}

function* usedDirs(unexpanded: EffectiveTopology): Iterable<Used<string>> {
  const topology = expandRelativeDirs(unexpanded);
  const user = textOf(topology.global, 'user');
  for (const instance of topology.instances) {
    const used = (field: string, dir: string) => {
      return { ...ownerOf(instance), what: absDir(user, dir), field, at: placeOf(instance, field) };
    };
    yield used('deploy_dir', textOf(instance.values, 'deploy_dir'));
    for (const dir of dataDirs(instance)) yield used('data_dir', dir);
    yield used('log_dir', logDir(instance));
  }
  for (const [instance] of groupBy(topology.instances, hostOf).values()) {
    for (const field of ['deploy_dir', 'data_dir', 'log_dir']) {
      const what = textOf(topology.monitored, field);
      yield { ...ownerOf(instance), section: exporters, what, field, at: placeOf(instance, 'host') };
    }
  }
}

function ownerOf(instance: EffectiveInstance) {
  const ignoresExporter = instance.values.ignore_exporter === true;
  return { section: instance.section.name, machine: machineOf(instance), ignoresExporter };
}

function refuse<T extends string | number>(
  template: Template,
  mine: Used<T>,
  theirs: Used<T>,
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
