/** Why `import` does not read a file, and what to give instead. */

import { type Message, message, type Template } from '../../base/messages/message';
import { holdsClusters } from '../../input/cluster/described-in';
import { insteadOf } from '../../input/import/instead';
import type { InputFile } from '../../workspace/files';
import { analyseFile } from '../../workspace/workspace';

const messages = {
  topology: {
    en: '{path} describes a cluster already, and needs no import. Run `regionwise check {path}` or `regionwise survive {path}`.',
    'zh-cn':
      '{path} 已经是集群的拓扑，无需导入。请直接运行 `regionwise check {path}` 或 `regionwise survive {path}`。',
  },
  plan: {
    en: '{path} is a plan, and needs no import. Put it beside its topology, or run `regionwise design {path}`.',
    'zh-cn': '{path} 是规划文件，无需导入。请将它放在对应的拓扑文件旁，或运行 `regionwise design {path}`。',
  },
} satisfies Record<string, Template>;

/** Enough to tell a topology by. */
const headLength = 65_536;

/** Undefined where the file is nothing that Regionwise knows. */
export function whyNotImported({ path, text }: InputFile): Message | undefined {
  const head = text.slice(0, headLength);
  const { kind } = analyseFile(path, head).read;
  if (holdsClusters(kind)) return message(messages.topology, { path });
  return kind === 'plan' ? message(messages.plan, { path }) : insteadOf(path, head);
}
