/** Checks that an edit did what was wanted and nothing else. YAML anchors make that less than certain. */

import { groupBy } from '../../base/collections/maps';
import { roleName } from '../../base/facts/roles';
import type { Finding } from '../../base/findings/finding';
import { syntaxFinding } from '../../base/findings/syntax';
import { type Message, message, type Template } from '../../base/messages/message';
import { isTiKV, type Role } from '../../input/cluster/cluster';
import { componentOf } from '../../model/sizing/components';
import type { Draft } from './draft';
import type { Knob, WhatIfKey } from './knob';
import { knobOf } from './knobs';

const messages = {
  error: {
    en: 'With this value {path} would get an error: {error}',
    'zh-cn': '使用该值后 {path} 会出现错误：{error}',
  },
  anchor: {
    en: '“{label}” cannot be changed alone, because {role} takes the same value from a YAML anchor. Give each its own value first.',
    'zh-cn': '无法单独修改“{label}”：{role} 通过 YAML 锚点使用同一个值。请先为二者分别填写。',
  },
  missed: {
    en: '“{label}” cannot be set to {value}, because the files give it through an alias, a template or in an unusual style. Edit them by hand.',
    'zh-cn': '无法将“{label}”设为 {value}：文件通过别名、模板或特殊写法给出该值。请手动修改。',
  },
} satisfies Record<string, Template>;

/** Whether a size that was read is the one that was meant. Files spell it with three digits, or in whole GiB. */
export function isAbout(read: number | undefined, meant: number, tolerance = 0.01): boolean {
  return read !== undefined && Math.abs(read - meant) <= tolerance * meant;
}

/** What is wrong with `after`, which is `before` with the edits of `knob` for `value`. Undefined if nothing is. */
export function unwanted(
  before: Draft,
  after: Draft,
  { key, label, print }: Knob,
  value: number,
): Message | undefined {
  const error = newError(before, after);
  if (error !== undefined)
    return message(messages.error, {
      path: error.at.block.path.split('/').at(-1) ?? '',
      error: error.message,
    });
  const [old, now] = [bystanders(before, key), bystanders(after, key)];
  const role = [...new Set([...old.keys(), ...now.keys()])].find((one) => old.get(one) !== now.get(one));
  if (role !== undefined) return message(messages.anchor, { label: message(label), role: roleName(role) });
  const read = knobOf(after, key)?.present;
  const isSize = key === 'data' || key === 'disk' || key === 'memory';
  const isExact = isSize ? isAbout(read, value) : isAbout(read, value, 1e-6);
  return isExact ? undefined : message(messages.missed, { label: message(label), value: print(value) });
}

/** An error of syntax or shape that only `after` has. */
export function newError(before: Draft, after: Draft): Finding | undefined {
  const known = groupBy(readingErrors(before), ({ code }) => code);
  return [...groupBy(readingErrors(after), ({ code }) => code)]
    .find(([code, all]) => all.length > (known.get(code)?.length ?? 0))?.[1]
    .at(-1);
}

function readingErrors({ workspace }: Draft): Finding[] {
  return workspace.files
    .flatMap(({ parsed, read }) => [...parsed.problems.map(syntaxFinding), ...read.findings])
    .filter(({ severity }) => severity === 'error');
}

/** By role, what must stay as it is: the number of its nodes, and their sizes on machines without TiKV. */
function bystanders({ cluster: { instances, replication } }: Draft, key: WhatIfKey): Map<Role, string> {
  const isSize = key === 'disk' || key === 'memory';
  const hosts = new Set(instances.filter(isTiKV).flatMap(({ host }) => host?.value ?? []));
  const others = instances.filter((one) =>
    isSize ? !isTiKV(one) && !hosts.has(one.host?.value ?? '') : componentOf(one) !== key,
  );
  return new Map(
    [...groupBy(others, ({ role }) => role)].map(([role, own]) => {
      const sizes = own.map(({ resources }) =>
        isSize ? [resources.memoryBytes?.value, resources.diskBytes?.value] : 0,
      );
      return [
        role,
        JSON.stringify([sizes, role === 'pd' && key !== 'replicas' && replication.maxReplicas.value]),
      ];
    }),
  );
}
