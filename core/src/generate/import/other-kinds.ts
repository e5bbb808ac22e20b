/** Why `import` does not read a file, and what to give instead. */

import { type Message, message, tr } from '../../base/messages/message';
import { holdsClusters } from '../../input/cluster/described-in';
import { insteadOf } from '../../input/import/instead';
import type { InputFile } from '../../workspace/files';
import { analyseFile } from '../../workspace/workspace';

const messages = {
  topology: tr(
    '{path} describes a cluster already, and needs no import. Run `regionwise check {path}` or `regionwise survive {path}`.',
  ),
  plan: tr(
    '{path} is a plan, and needs no import. Put it beside its topology, or run `regionwise design {path}`.',
  ),
};

/** Enough to tell a topology by. */
const headLength = 65_536;

/** Undefined where the file is nothing that Regionwise knows. */
export function whyNotImported({ path, text }: InputFile): Message | undefined {
  const head = text.slice(0, headLength);
  const { kind } = analyseFile(path, head).read;
  if (holdsClusters(kind)) return message(messages.topology, { path });
  return kind === 'plan' ? message(messages.plan, { path }) : insteadOf(path, head);
}
