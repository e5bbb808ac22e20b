/** Builds the hovers of hosts, labels and versions. A hover is a list of Markdown paragraphs. */

import { compareNatural } from '../../base/collections/natural';
import { newestLts, parseVersion, releaseOfLine } from '../../base/facts/versions';
import { codeSpan, escapeMarkdown } from '../../base/messages/markdown';
import { formatIn } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import type { HoverContext } from './context';
import { messages } from './messages';

/** The maximum number of names that a hover lists. Longer lists end with their total count. */
const maxListed = 8;

/** Returns the hover of a host: its instances, their labels, and its hardware in the plan. */
export function hostHover({ cluster, plan, language }: HoverContext, host: string): string[] {
  const instances = (cluster?.instances ?? []).filter((instance) => instance.host?.value === host);
  const format = formatIn(language);
  const plannedHardware = plan?.hosts.get(host);
  if (instances.length === 0) return [];
  const labels = [
    ...new Set(instances.flatMap((instance) => instance.labels.map(({ key, value }) => `${key}=${value}`))),
  ];
  const instanceTexts = instances.map(({ role, port }) => `${role} ${codeSpan(String(port?.value ?? ''))}`);
  const hardware = [
    plannedHardware?.cpu === undefined ? undefined : `${plannedHardware.cpu.value.mid} CPU`,
    plannedHardware?.memory === undefined
      ? undefined
      : printBytes(plannedHardware.memory.value.mid, 'binary'),
  ].filter((part) => part !== undefined);
  return [
    `**${escapeMarkdown(host)}**`,
    format(messages.onHost, { list: truncatedList(instanceTexts) }),
    ...(labels.length === 0 ? [] : [truncatedList(labels.map(codeSpan))]),
    ...(hardware.length === 0 ? [] : [format(messages.planned, { list: hardware.join(', ') })]),
  ];
}

/** Returns the hover of a label key: its level in `location-labels`, and its values. */
export function labelKeyHover(context: HoverContext, key: string, isStoreLabel: boolean): string[] {
  const { cluster, language } = context;
  if (cluster === undefined) return [];
  const format = formatIn(language);
  const levels = cluster.replication.locationLabels.value;
  const level = levels.indexOf(key);
  const values = [...new Set(storesWithLabel(context, key).map(({ value }) => value))].sort(compareNatural);
  const levelSentence =
    level < 0
      ? format(messages.noLevel)
      : format(messages.level, {
          level: level + 1,
          levels: levels.length,
          list: escapeMarkdown(levels.join(', ')),
        });
  return [
    `**${escapeMarkdown(key)}** — ${format(isStoreLabel ? messages.labelKey : messages.labelOfOtherComponent)}`,
    ...(isStoreLabel ? [levelSentence] : []),
    ...(values.length === 0
      ? []
      : [format(messages.labelValues, { values: truncatedList(values.map(codeSpan)) })]),
  ];
}

/** Returns the hover of a label value, which lists the stores that have it. */
export function labelValueHover(context: HoverContext, key: string, value: string): string[] {
  const stores = storesWithLabel(context, key).filter((label) => label.value === value);
  if (stores.length === 0) return [];
  const hosts = new Set(stores.map(({ instance }) => instance.host?.value ?? instance.id));
  const list = truncatedList(stores.map(({ instance }) => codeSpan(instance.id)));
  const args = { count: stores.length, hosts: hosts.size, label: codeSpan(`${key}=${value}`), list };
  return [formatIn(context.language)(messages.storesWithLabel, args)];
}

function storesWithLabel({ cluster }: HoverContext, key: string): { instance: Instance; value: string }[] {
  const stores = (cluster?.instances ?? []).filter(({ role }) => role === 'tikv' || role === 'tiflash');
  return stores.flatMap((instance) =>
    instance.labels.filter((label) => label.key === key).map(({ value }) => ({ instance, value })),
  );
}

export function versionHover({ language }: HoverContext, version: string): string[] {
  const format = formatIn(language);
  if (parseVersion(version) === undefined) return [format(messages.version)];
  // The newest release with the same major and minor number. Undefined if that series has no long-term support.
  const newest = releaseOfLine(version);
  const supportSentence =
    newest === undefined
      ? format(messages.noLts, { version: newestLts })
      : format(messages.ltsLine, { version: newest });
  return [`**${escapeMarkdown(version)}** — ${format(messages.version)}`, supportSentence];
}

function truncatedList(list: readonly string[]): string {
  const listedText = list.slice(0, maxListed).join(', ');
  return list.length > maxListed ? `${listedText}, … (${list.length})` : listedText;
}
