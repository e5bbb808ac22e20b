import { shellWord } from '#core/answers';
import { type Language, message, render, sanitizeLine, tr, translate } from '#core/base';
import type { CollectResult } from '#core/model';

const messages = {
  head: tr('Dumps of {cluster} for `regionwise … --state {folder}`. These commands only read.'),
  any: tr('a TiDB cluster'),
  fill: tr('No file gives these: set them first, such as {name}=….'),
};

/** Returns a POSIX shell script that takes the dumps, with a comment on the purpose of each. */
export function collectText({ cluster, folder, dumps }: CollectResult, language: Language): string {
  const about = cluster ?? translate(messages.any, language);
  const comment = (text: string) => `# ${sanitizeLine(text)}`;
  const blanks = new Set(dumps.flatMap(({ command }) => command.match(/(?<=\$\{)\w+(?=\})/g) ?? []));
  const [first = ''] = blanks;
  return [
    comment(render(message(messages.head, { cluster: about, folder }), language)),
    'set -eu',
    ...(blanks.size === 0
      ? []
      : [
          comment(render(message(messages.fill, { name: first }), language)),
          ...[...blanks].map((name) => `: "\${${name}:?}"`),
        ]),
    `mkdir -p ${shellWord(folder)}`,
    ...dumps.flatMap((dump) => [
      '',
      comment(dump.about),
      sanitizeLine(dump.command),
      sanitizeLine(dump.check),
    ]),
    '',
  ].join('\n');
}
