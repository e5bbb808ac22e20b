/** Finds the valid values of a plan file that are probably slips: a table's name, a disk's path, or the key of a label. */

import { groupBy } from '../../base/collections/maps';
import { isNearMatch } from '../../base/findings/nearest';
import { hasSameDigits } from '../../base/findings/suggestion';
import { message, tr } from '../../base/messages/message';
import { isUnder } from '../../input/cluster/apply-plan';
import type { Cluster } from '../../input/cluster/cluster';
import { dataDirOf } from '../../input/cluster/data-dir';
import { rankOf } from '../../input/cluster/level-names';
import { parseTableName, tableMatcher } from '../../input/cluster/table-names';
import { givesDisk } from '../../input/formats/plan/machine-types';
import type { Hardware, Plan } from '../../input/formats/plan/plan';
import type { PlacedValue } from './ignored-value';

const messages = {
  twice: tr('The table {name} is listed twice, so its size counts twice. Remove one entry.'),
  table: tr('No placement policy names the table “{name}”. Did you mean “{near}”?'),
  samePath: tr('An earlier entry already describes the disk {name}. Remove one of them.'),
  nearPath: tr('No TiKV keeps its data on “{name}”, so the first disk counts. Did you mean “{near}”?'),
  unusedPath: tr('No TiKV keeps its data on “{name}”, so the first disk counts.'),
  noLevel: tr('The cluster has no level “{name}”.'),
  noPath: tr(
    'None of these disks holds TiKV’s directory {directory}, so the first one counts. Correct their `path`.',
  ),
  label: tr('The cluster has no level “{name}”. Did you mean “{near}”?'),
};

/** `near` is the text that should replace the value. */
export type Slip = PlacedValue & { readonly near?: string };

export function planSlips(cluster: Cluster, plan: Plan): Slip[] {
  if (cluster.fragment) return [];
  return [...tableSlips(cluster, plan), ...diskSlips(cluster, plan), ...labelKeySlips(cluster, plan)];
}

function tableSlips({ placement }: Cluster, { workload }: Plan): Slip[] {
  const names = workload.tables.flatMap(({ name }) => name ?? []);
  if (names.length === 0) return [];
  const head = { key: 'workload.tables', decides: 'capacity', use: 'doubted' } as const;
  const repeated = [...groupBy(names, ({ value }) => value).values()].flatMap(([, ...later]) =>
    later.map(({ value: name, at }) => ({ ...head, at, why: message(messages.twice, { name }) })),
  );
  const attached = placement?.policies.flatMap(({ tables }) => tables) ?? [];
  if (attached.length === 0) return repeated;
  const [inPlan, inPolicies] = [tableMatcher(names.map(({ value }) => value)), tableMatcher(attached)];
  const unlisted = attached.filter((name) => inPlan(name).length === 0);
  const bare = (name: string) => parseTableName(name).table;
  const slips = names.flatMap(({ value: name, at }): Slip[] => {
    if (unlisted.length === 0 || inPolicies(name).length > 0) return [];
    const near = unlisted.find((other) => isMistyped(bare(name), bare(other)));
    return near === undefined
      ? []
      : [{ ...head, at, name, near, why: message(messages.table, { name, near }) }];
  });
  return [...repeated, ...slips];
}

/** Returns true if one edit, or one swap of two letters, makes one name the other. Names with other numbers are other tables. */
function isMistyped(name: string, other: string): boolean {
  return name.toLowerCase() !== other.toLowerCase() && hasSameDigits(name, other) && isNearMatch(name, other);
}

function diskSlips({ instances }: Cluster, { hardware, hosts }: Plan): Slip[] {
  const sized = (section: Hardware | undefined) => section?.disks.filter(({ size }) => size) ?? [];
  if (![...hardware.values(), ...hosts.values()].some(({ disks }) => disks.length > 1)) return [];
  const keys = new Map<Hardware | undefined, string>([
    ...[...hardware].map(([role, section]) => [section, `hardware.${role}`] as const),
    ...[...hosts].map(([host, section]) => [section, `hosts.${host}`] as const),
  ]);
  const stores = groupBy(
    instances.filter(({ role }) => role === 'tikv'),
    ({ host, id }) =>
      [hosts.get(host?.value ?? id), hardware.get('tikv'), hardware.get('default')].find(givesDisk),
  );
  return [...stores].flatMap(([section, own]): Slip[] => {
    const disks = sized(section);
    const paths = disks.flatMap(({ path }) => path ?? []);
    const head = { key: `${keys.get(section)}.disks`, decides: 'disks' } as const;
    const directories = own.flatMap((store) => dataDirOf(store) ?? []).filter((one) => one.startsWith('/'));
    const isUsed = (path: string) => directories.some((directory) => isUnder(directory, path));
    const repeated = [...groupBy(paths, ({ value }) => value).values()].flatMap(([, ...later]) =>
      later.flatMap(({ value: name, at }) =>
        isUsed(name) ? { ...head, at, why: message(messages.samePath, { name }) } : [],
      ),
    );
    const directory = directories.find((one) => paths.every(({ value }) => !isUnder(one, value)));
    // A first disk without a path is meant for all other directories.
    if (directory === undefined || disks.length < 2 || disks[0]?.path === undefined) return repeated;
    const mounts = directory.split('/').map((_, index, steps) => steps.slice(0, index + 1).join('/'));
    // A slip in the first disk's path changes nothing, and numbered disks all look alike.
    const [slip] = paths.slice(1).flatMap(({ value: name, at }) => {
      const near = isUsed(name) ? undefined : mounts.find((mount) => isMistyped(name, mount));
      if (near === undefined) return [];
      const why = message(messages.nearPath, { name, near });
      return { ...head, at, name, near, why, slip: { near, fact: message(messages.unusedPath, { name }) } };
    });
    const why = message(messages.noPath, { directory });
    return [...repeated, slip ?? { ...head, at: paths[0]?.at, use: 'doubted', why }];
  });
}

/** Returns the labels of `hosts` whose key is nearly that of a level which their machine lacks. */
function labelKeySlips({ replication }: Cluster, { hosts }: Plan): Slip[] {
  const levels = replication.locationLabels.value;
  return [...hosts].flatMap(([host, { labels }]) =>
    labels.flatMap(({ key: name, keyAt: at }): Slip[] => {
      if (levels.includes(name) || rankOf(name) !== undefined) return [];
      const lacked = levels.filter((level) =>
        labels.every(({ key }) => key.toLowerCase() !== level.toLowerCase()),
      );
      const near = lacked.find((level) => isMistyped(name, level));
      if (near === undefined) return [];
      return [
        {
          key: `hosts.${host}.labels`,
          decides: 'service',
          at,
          name,
          near,
          why: message(messages.label, { name, near }),
          slip: { near, fact: message(messages.noLevel, { name }) },
        },
      ];
    }),
  );
}
