/** What to say where no file tells the place of PD’s members or of TiDB servers. */

import type { Role } from '../../base/facts/roles';
import { type Language, type Message, message, type Template } from '../../base/messages/message';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failure-domain';
import { listed } from './say';

const said = {
  plan: {
    en: 'no file says where {names} is; add labels to its hosts in the plan',
    'zh-cn': '没有文件说明 {names} 的位置；在规划文件中为相应主机添加标签即可得知',
  },
  pods: {
    en: 'no file says on which Node {names} runs; `kubectl get pod -o wide` does',
    'zh-cn': '没有文件说明 {names} 所在的 Node；可用 `kubectl get pod -o wide` 查看',
  },
  unlisted: { en: 'no file has PD’s members', 'zh-cn': '没有文件列出 PD 的成员' },
} satisfies Record<string, Template>;

/** Why nobody knows where these processes are, and how to tell it: the end of a sentence, without its full stop. */
export function untoldPlace(
  { isKubernetes }: Pick<Description, 'isKubernetes'>,
  names: readonly string[],
  language: Language,
): Message {
  if (names.length === 0) return message(said.unlisted);
  return message(isKubernetes ? said.pods : said.plan, { names: listed(names, language) });
}

/** Processes that may stand in what fails, each once. */
export function perhapsFailed(domains: readonly FailedDomain[], role: Role): readonly string[] {
  const perhaps = domains.flatMap((domain) => domain.perhaps);
  return [...new Set(perhaps.flatMap((node) => (node.role === role ? [node.name] : [])))];
}
