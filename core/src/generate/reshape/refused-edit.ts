/** Words a refused edit without the secrets that were typed into it. */

import { type Message, message, tr } from '../../base/messages/message';
import { secretsInText } from '../../base/secrets/patterns/in-text';
import { replaceSpans } from '../../base/secrets/patterns/span';
import { itemsOf } from './operands';
import { tiflashS3Keys } from './tiflash-s3';

const noSecrets = tr(
  'An edit takes no keys or passwords, and Regionwise writes none into your files. Leave them out.',
);

/** Returns the text of a refused edit and its problem, as they may be printed. */
export function refusedEdit(text: string, problem: Message): { edit: string; problem: Message } {
  const secrets = secretsInText(text);
  const edit = withoutUnknownS3Operands(replaceSpans(text, secrets, () => '***'));
  // The problem may quote any part of the text.
  return { edit, problem: secrets.length > 0 ? message(noSecrets) : problem };
}

/** The keys of a bucket have many names, such as `sk`, and may be typed without one. */
function withoutUnknownS3Operands(text: string): string {
  const [verb = '', ...operands] = itemsOf(text);
  if (verb.toLowerCase() !== 'tiflash-s3') return text;
  const shown = operands.map((operand) => {
    // A key in Base64 may end in `=`, so only a short word counts as a name.
    const name = /^([a-z_.-]{1,32})=[^=]/i.exec(operand)?.[1];
    if (name === undefined) return '***';
    return tiflashS3Keys.some((key) => key === name.toLowerCase()) ? operand : `${name}=***`;
  });
  return [verb, ...shown].join(' ');
}
