/** What to say where the location of PD’s members or of TiDB servers is unknown. */

import type { Role } from '../../base/facts/roles';
import { type Language, type Message, message, type Template } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failure-domain';
import type { Node } from '../../model/description/nodes';
import { levelWord } from '../../model/results/names';
import { listed } from './messages';

const messages = {
  plan: {
    en: 'the {level} of {names} is unknown. Add labels to the hosts in the plan',
    'zh-cn': '{names} 所在的 {level} 未知。请在规划文件中为相应主机添加标签',
  },
  location: {
    en: 'the location of {names} is unknown. Add labels to the hosts in the plan',
    'zh-cn': '{names} 的位置未知。请在规划文件中为相应主机添加标签',
  },
  pods: {
    en: 'the Node of {names} is unknown. `kubectl get pod -o wide` shows it',
    'zh-cn': '{names} 所在的 Node 未知。可用 `kubectl get pod -o wide` 查看',
  },
  unlisted: { en: 'the files list no PD member', 'zh-cn': '文件中没有列出 PD 成员' },
} satisfies Record<string, Template>;

/** Names the coarsest label that all these nodes lack, and how to add it. The caller adds the full stop. */
export function unknownLocation(
  { isKubernetes, view }: Pick<Description, 'isKubernetes' | 'view'>,
  nodes: readonly Node[],
  language: Language,
): Message {
  if (nodes.length === 0) return message(messages.unlisted);
  const names = listed([...new Set(nodes.map(({ name }) => name))], language);
  if (isKubernetes) return message(messages.pods, { names });
  const level = view.config.replication.locationLabels.find((key) =>
    nodes.every(({ domains }) => !domains.has(key.toLowerCase())),
  );
  return message(level === undefined ? messages.location : messages.plan, {
    names,
    level: levelWord(level ?? ''),
  });
}

/** The nodes of a role that may be in what fails. */
export function perhapsFailed(domains: readonly FailedDomain[], role: Role): readonly Node[] {
  return domains.flatMap(({ perhaps }) => perhaps.filter((node) => node.role === role));
}
