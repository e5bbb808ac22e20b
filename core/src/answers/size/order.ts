/** What to order, in a sentence: the same on the command line, above the lines of a file and in the report. */

import { groupBy } from '../../base/collections/maps';
import { type Arguments, type Language, message, render, type Template } from '../../base/messages/message';
import { punctuation } from '../../base/messages/punctuation';
import { printBytes, printNumber, printShare } from '../../base/units/print';
import { pathOf } from '../../model/capacity/fleet';
import { levelWord } from '../../model/results/names';
import { resourceNames } from '../../model/results/resource';
import type { Need, NodeMachine, Use } from '../../model/results/size-result';
import { componentNames, scopeName } from '../../model/sizing/components';
import type { Families } from '../../model/sizing/families';
import { sum } from '../../model/sizing/intervals';

/** A need without what only the answer of `size` shows. */
export type Order = Omit<Need, 'sentence' | 'byMonth' | 'costPerMonth'>;

const said = {
  more: {
    en: 'Order {more} more {name}, {total} in all{range}, with {machine}: {why}{where}',
    'zh-cn': '需增购 {more} 个 {name}，共 {total} 个{range}，每个 {machine}；{why}{where}',
  },
  first: {
    en: 'Order {total} {name}{range} with {machine}: {why}',
    'zh-cn': '需采购 {total} 个 {name}{range}，每个 {machine}；{why}',
  },
  nothing: {
    en: 'Nothing to order for {months} months: {nodes} are enough',
    'zh-cn': '{months} 个月内无需采购：{nodes} 已足够',
  },
  limited: {
    en: 'No machines to order, but {resource} of {scope} is at its limit {when}: {use} used',
    'zh-cn': '无需采购机器，但 {scope}（{resource}）{when}达到上限：已用 {use}',
  },
  unknown: {
    en: 'Fill in data and qps in the plan to see how many machines are needed',
    'zh-cn': '在规划文件中填写 data 与 qps 后，可得出所需机器数量',
  },
  all: { en: '{total} {name}', 'zh-cn': '{total} 个 {name}' },
  some: { en: '{total} of {present} {name}', 'zh-cn': '{present} 个 {name} 中的 {total} 个' },
  needs: { en: 'needs {nodes}', 'zh-cn': '需要 {nodes}' },
  lacks: {
    en: 'needs {total} {name}{range}, has {present}: {why}',
    'zh-cn': '需要 {total} 个 {name}{range}，现有 {present} 个；{why}',
  },
  where: { en: '. Add {places}', 'zh-cn': '。扩容位置：{places}' },
  place: { en: '{count} in {labels}', 'zh-cn': '{labels} {count} 个' },
  range: { en: '{low} to {high}', 'zh-cn': '{low} 至 {high} 个' },
  larger: {
    en: 'Order larger machines for PD, with {cores} cores instead of {own}: one leader does all the work',
    'zh-cn': '需为 PD 更换更大的机器，{cores} 核而非 {own} 核：全部工作由单个 leader 承担',
  },
  decides: { en: '{resource} decides, at its limit {when}', 'zh-cn': '瓶颈：{resource}，{when}达到上限' },
  faster: {
    en: '{resource} decides, at its limit {when}, and faster disks would also help',
    'zh-cn': '瓶颈：{resource}，{when}达到上限；也可更换更快的磁盘',
  },
  now: { en: 'now', 'zh-cn': '现已' },
  later: { en: 'from month {month} on', 'zh-cn': '第 {month} 个月起' },
  failedNow: { en: 'now if one fails', 'zh-cn': '现在若有一个失效则' },
  failedLater: { en: 'from month {month} on if one fails', 'zh-cn': '第 {month} 个月起若有一个失效则' },
  failures: { en: 'fewer would not survive a failure', 'zh-cn': '更少则无法容忍一次故障' },
  own: { en: 'by the plan’s own formula', 'zh-cn': '按规划文件中的公式' },
  and: { en: ' and ', 'zh-cn': '和' },
  cores: { en: '{cores} cores', 'zh-cn': '{cores} 核' },
} as const satisfies Readonly<Record<string, Template>>;

/** Whether nothing is to be ordered; undefined where nobody says what the load is. */
export function isEnough(needs: readonly Need[]): boolean | undefined {
  if (needs.some(({ short, larger }) => short !== null || larger !== null)) return false;
  return loaded(needs).length > 0 ? true : undefined;
}

function loaded(needs: readonly Need[]): Need[] {
  return needs.filter(({ because, component }) => because !== null && component !== 'pd');
}

/** The answer of `size`: what is to be ordered of each component, or that nothing is. */
export function orderSentence(
  needs: readonly Need[],
  [first]: readonly Use[],
  families: Families,
  language: Language,
): string {
  const signs = punctuation[language];
  const missing = needs.flatMap((need) => {
    const { present, short, larger, each } = need;
    const machine = machineText(each, families, language);
    const template = present === 0 ? said.first : said.more;
    return [
      ...(short === null
        ? []
        : [
            say(template, language, {
              ...argumentsOf(need, language),
              machine,
              where: placesText(need, language),
            }),
          ]),
      ...(larger === null ? [] : [say(said.larger, language, { cores: larger.cores, own: each.cores })]),
    ];
  });
  if (missing.length > 0) return missing.join(signs.semicolon);
  const known = loaded(needs);
  if (known.length === 0) return say(said.unknown, language);
  if (first !== undefined && first.month !== null) {
    const { scope, resource, use, month } = first;
    return say(said.limited, language, {
      resource: message(resourceNames[resource]),
      scope: scopeName(scope),
      when: message(month === 0 ? said.now : said.later, { month }),
      use: printShare(use),
    });
  }
  const months = known[0]?.byMonth.at(-1)?.month ?? 0;
  const nodes = listOf(
    known.map((need) => enoughText(need, language)),
    language,
  );
  return say(said.nothing, language, { months, nodes });
}

/** One component's part of it, above its section. */
export function needSentence(need: Order, language: Language): string {
  if (need.short !== null) return say(said.lacks, language, argumentsOf(need, language));
  return say(said.needs, language, { nodes: enoughText(need, language) });
}

function enoughText({ component, present, count }: Order, language: Language): string {
  const args = { name: componentNames[component], total: count.mid, present };
  return say(count.mid < present ? said.some : said.all, language, args);
}

function argumentsOf(need: Order, language: Language): Arguments {
  const { component, present, count } = need;
  const { low, mid, high } = count;
  const range = low === high ? '' : punctuation[language].remark(say(said.range, language, { low, high }));
  return {
    name: componentNames[component],
    more: mid - present,
    total: mid,
    present,
    range,
    why: reasonOf(need, language),
  };
}

function reasonOf({ because, short }: Order, language: Language): string {
  if (because === null) return say(said.own, language);
  if (because === 'failures' || short === null) return say(said.failures, language);
  const { month, allUp } = short;
  const isNow = month === 0;
  const template = allUp ? (isNow ? said.now : said.later) : isNow ? said.failedNow : said.failedLater;
  const args = { resource: message(resourceNames[because]), when: message(template, { month }) };
  const faster = because === 'iops' || because === 'disk-bandwidth' ? said.faster : said.decides;
  return say(faster, language, args);
}

/** `16 cores, 64 GiB, 2 TB`. */
function machineText(
  { cores, memoryBytes, diskBytes }: NodeMachine,
  { memory, data }: Families,
  language: Language,
): string {
  const parts = [
    say(said.cores, language, { cores: printNumber(cores) }),
    printBytes(memoryBytes, memory),
    ...(diskBytes > 0 ? [printBytes(diskBytes, data)] : []),
  ];
  return parts.join(punctuation[language].comma);
}

/** `3 TiKV, 2 TiDB and 2 TiFlash`. */
function listOf(parts: readonly string[], language: Language): string {
  const signs = punctuation[language];
  const last = parts.at(-1) ?? '';
  if (parts.length < 2) return last;
  return `${parts.slice(0, -1).join(signs.comma)}${say(said.and, language)}${last}`;
}

function say(template: Template, language: Language, args: Arguments = {}): string {
  return render(message(template, args), language);
}

/** More places than this are summed up by their widest label. */
const placesMost = 5;

function placesText(need: Order, language: Language): string {
  const places = newPlaces(need, language);
  return places === '' ? '' : say(said.where, language, { places });
}

/** Where the missing nodes go: `1 in zone=z1 and 2 in zone=z2`. Empty where no label tells. */
export function newPlaces({ add }: Order, language: Language): string {
  const byLabels = groupBy(add, ({ labels }) =>
    pathOf(
      Object.entries(labels)
        .map(([key, value]) => [levelWord(key), value] as const)
        .slice(0, add.length > placesMost ? 1 : undefined),
    ),
  );
  if (byLabels.has('') || byLabels.size === 0 || byLabels.size > placesMost) return '';
  const places = [...byLabels].map(([labels, own]) =>
    say(said.place, language, { labels, count: sum(own.map(({ count }) => count)) }),
  );
  return listOf(places, language);
}
